package org.gridspace.console.command;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.output.Json;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.keys.KeyFolder;
import org.gridspace.keys.Member;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Role;
import org.gridspace.keys.Token;
import org.gridspace.tracker.authority.Authority;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace keys issue NAME}: makes a token. */
@Command(
        name = "issue",
        mixinStandardHelpOptions = true,
        header = "Makes the line by which one more machine joins.",
        description = "Prints the command for that machine. Its token is good once.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class KeysIssueCommand extends GridCommand {
    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "NAME", description = "The new member's name.")
    private String name;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            defaultValue = "user",
            description =
                    "user runs programs, worker runs tasks, host keeps spaces, admin may do everything, node is host,worker,user; several with commas. "
                            + "Default: ${DEFAULT-VALUE}.")
    private List<String> roles;

    @Option(
            names = "--owner",
            paramLabel = "OWNER",
            description =
                    "Whose machine it is: members of one owner trust each other's tasks and results as their own. Default: for "
                            + "the role user its name, else the owner of this machine.")
    private @Nullable String owner;

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            description = "How long the token is good, such as 48h. Default: an hour.")
    private @Nullable String valid;

    @Option(
            names = "--into",
            paramLabel = "DIR",
            description = "Make no token, but the member's keys themselves, in DIR: for containers.")
    private @Nullable Path into;

    @Option(
            names = "--tracker",
            paramLabel = "HOST:PORT",
            description = "With --into, where that member finds the tracker. Default: where it has last run.")
    private @Nullable String tracker;

    @Override
    public Integer call() throws Exception {
        Set<Role> its = roles.stream()
                .flatMap(word -> word.equalsIgnoreCase("node") ? Stream.of("host", "worker", "user") : Stream.of(word))
                .map(Misuse.checking("--role", Role::of))
                .collect(Collectors.toSet());
        Duration life = valid == null
                ? Authority.TOKEN
                : Misuse.checking("--valid", WaitLimit::parse).apply(valid);
        Authority authority = OwnKeys.authority();
        Member issuer = authority.own().member();
        String whose = owner != null ? owner : its.contains(Role.USER) ? name : issuer.owner();
        Member member = Misuse.told(() -> new Member(issuer.grid(), OwnKeys.name(name), its, OwnKeys.name(whose)));
        if (into != null) {
            return equip(authority, member, new KeyFolder(into.toAbsolutePath()));
        } else if (tracker != null) {
            throw Misuse.of("--tracker is for --into");
        }
        boolean isInvited = authority.members().stream()
                .anyMatch(each -> each.member().name().equals(member.name()));
        String token = issue(authority, member, life).text();
        if (isInvited) {
            err().println("The earlier token for " + member.name() + " is over.");
        }
        Optional<HostPort> known = authority.own().folder().tracker();
        String line = "gridspace join " + known.map(KeysIssueCommand::shortly).orElse("HOST") + " " + token;
        Instant until = authority.own().now().plus(life).truncatedTo(ChronoUnit.SECONDS);
        if (output.json()) {
            Json.print(
                    out(),
                    Json.object(
                            "name",
                            member.name(),
                            "owner",
                            member.owner(),
                            "token",
                            token,
                            "until",
                            until.toString(),
                            "command",
                            line));
            return ExitCode.DONE.number();
        }
        err().println("For " + member + ", good once until " + until
                + (known.isEmpty() ? "; HOST is where this machine's tracker will be." : "."));
        if (owner == null && member.owner().equals(issuer.owner())) {
            err().println(
                            "Its results are trusted like this machine's own; if it's somebody else's, issue it again with --owner NAME.");
        }
        err().flush();
        out().println(line);
        return ExitCode.DONE.number();
    }

    private int equip(Authority authority, Member member, KeyFolder folder) throws IOException {
        Optional<HostPort> place = tracker == null
                ? authority.own().folder().tracker()
                : Optional.of(Misuse.checking("--tracker", text -> HostPort.parse(text, TrackerAddress.DEFAULT_PORT))
                        .apply(tracker));
        try {
            authority.equip(
                    member,
                    OwnKeys.empty(folder),
                    place.orElseThrow(
                            () -> Misuse.of("the tracker hasn't run yet: say with --tracker where it will be")));
        } catch (NotAdmitted e) {
            throw new CommandFailed(ExitCode.TAKEN, String.valueOf(e.getMessage()), e);
        }
        if (output.json()) {
            Json.print(
                    out(),
                    Json.object(
                            "name",
                            member.name(),
                            "owner",
                            member.owner(),
                            "keys",
                            folder.path().toString()));
        } else {
            out().println("the keys of " + member + " are in " + folder.path());
        }
        return ExitCode.DONE.number();
    }

    private static Token issue(Authority authority, Member member, Duration life) throws IOException {
        try {
            return authority.issue(member, life);
        } catch (NotAdmitted e) {
            throw new CommandFailed(ExitCode.TAKEN, String.valueOf(e.getMessage()), e);
        }
    }

    private static String shortly(HostPort tracker) {
        return tracker.port() == TrackerAddress.DEFAULT_PORT && !tracker.host().contains(":")
                ? tracker.host()
                : tracker.toString();
    }
}
