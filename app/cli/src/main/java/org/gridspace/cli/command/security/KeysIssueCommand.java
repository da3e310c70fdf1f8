package org.gridspace.cli.command.security;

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
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.OutputOptions;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.output.Json;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.JoinToken;
import org.gridspace.keys.Member;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Role;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.tracker.authority.MemberRecord;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code gridspace keys issue NAME}, which creates a join token or credentials for a new member. */
@Command(
        name = "issue",
        header = "Create a token that lets another machine join the grid.",
        description = "Print the `gridspace join` command to run on the new machine."
                + " The token in the command can be used once. Also print what the new member will be trusted with.")
public final class KeysIssueCommand extends BaseCommand {
    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "NAME", description = "Name of the new member.")
    private String name;

    @Option(
            names = "--role",
            paramLabel = "ROLE",
            split = ",",
            defaultValue = "user",
            description = "Roles of the new member, separated by commas: user (runs programs), lender (only runs"
                    + " tasks; for a lent machine), worker (runs tasks and uses entries), host (serves spaces),"
                    + " admin (may do everything), or node (short for host,worker,user)."
                    + " Default: ${DEFAULT-VALUE}.")
    private List<String> roles;

    @Option(
            names = "--owner",
            paramLabel = "OWNER",
            description = "Owner of the new machine. Members with the same owner fully trust"
                    + " each other's tasks and results. Default: a new owner with the same name as the member.")
    private @Nullable String owner;

    @Option(
            names = "--valid",
            paramLabel = "TIME",
            description = "Duration for which the token is valid, such as 90m or"
                    + " 48h; the unit is required. Default: 1h.")
    private @Nullable String valid;

    @Option(
            names = "--into",
            paramLabel = "DIR",
            description = "Directory to write the member's credentials to instead of creating a token,"
                    + " for example for a container. Default: none; create a token.")
    private @Nullable Path into;

    @Option(
            names = "--tracker",
            paramLabel = "HOST:PORT",
            description = "Tracker address to store with the new credentials. Requires --into. Default:"
                    + " the address at which this machine's tracker last ran.")
    private @Nullable String tracker;

    @Override
    public Integer call() throws Exception {
        Set<Role> memberRoles = parseRoles();
        Duration validity = valid == null
                ? CertificateAuthority.DEFAULT_TOKEN_LIFETIME
                : UsageErrors.checking("--valid", WaitLimit::parse).apply(valid);
        CertificateAuthority authority = LocalCredentials.authority();
        Member issuer = authority.own().member();
        String ownerName = owner != null ? owner : name;
        Member member = UsageErrors.validate(() ->
                new Member(issuer.grid(), LocalCredentials.name(name), memberRoles, LocalCredentials.name(ownerName)));
        String trust = MemberRightsSummary.of(member, sharesOwner(authority, member));
        if (into != null) {
            return writeCredentials(authority, member, trust, new CredentialsDirectory(into.toAbsolutePath()));
        } else if (tracker != null) {
            throw UsageErrors.of("--tracker requires --into");
        }
        return printToken(authority, member, trust, validity);
    }

    private Set<Role> parseRoles() {
        Set<Role> parsed = roles.stream()
                .flatMap(word -> word.equalsIgnoreCase("node") ? Stream.of("host", "worker", "user") : Stream.of(word))
                .map(UsageErrors.checking("--role", Role::of))
                .collect(Collectors.toSet());
        if (parsed.contains(Role.LENDER) && parsed.size() > 1) {
            throw UsageErrors.of("--role: lender cannot be combined with other roles, because a lender only runs"
                    + " tasks; issue a separate member for the other roles");
        }
        return parsed;
    }

    /** Returns whether the member's owner is not its own alone. Only {@code --owner} can make a member share one. */
    private boolean sharesOwner(CertificateAuthority authority, Member member) throws IOException {
        Optional<Member> other = authority.members().stream()
                .map(MemberRecord::member)
                .filter(each ->
                        each.owner().equals(member.owner()) && !each.name().equals(member.name()))
                .findFirst();
        if (owner == null && other.isPresent()) {
            throw new CommandFailedException(
                    ExitCode.TAKEN,
                    member.name() + " is already the owner of the member "
                            + other.get().name()
                            + "; choose another name, or add --owner " + member.owner()
                            + " if both machines should fully trust each other");
        }
        return other.isPresent() || !member.owner().equals(member.name());
    }

    private int printToken(CertificateAuthority authority, Member member, String trust, Duration validity)
            throws IOException {
        boolean isInvited = authority.members().stream()
                .anyMatch(each -> each.member().name().equals(member.name()));
        String token = issue(authority, member, validity).text();
        if (isInvited) {
            err().println("The previous token for " + member.name() + " is no longer valid.");
        }
        Optional<HostPort> known = authority.own().folder().tracker();
        String line =
                "gridspace join " + known.map(KeysIssueCommand::formatAddress).orElse("HOST") + " " + token;
        Instant until = authority.own().now().plus(validity).truncatedTo(ChronoUnit.SECONDS);
        if (output.json()) {
            Json.print(
                    out(),
                    Json.object(
                            "name",
                            member.name(),
                            "owner",
                            member.owner(),
                            "trust",
                            trust,
                            "token",
                            token,
                            "until",
                            until.toString(),
                            "command",
                            line));
            return ExitCode.DONE.number();
        }
        err().println("Token for " + member + ", valid for one use until " + until
                + (known.isEmpty() ? ". Replace HOST with the address of this machine's tracker." : "."));
        err().println(trust);
        err().flush();
        out().println(line);
        return ExitCode.DONE.number();
    }

    private int writeCredentials(
            CertificateAuthority authority, Member member, String trust, CredentialsDirectory folder)
            throws IOException {
        Optional<HostPort> place = tracker == null
                ? authority.own().folder().tracker()
                : Optional.of(
                        UsageErrors.checking("--tracker", text -> HostPort.parse(text, TrackerAddress.DEFAULT_PORT))
                                .apply(tracker));
        try {
            authority.exportCredentials(
                    member,
                    LocalCredentials.requireEmptyFolder(folder),
                    place.orElseThrow(() -> UsageErrors.of(
                            "the tracker has not run yet, so its address is" + " unknown; specify it with --tracker")));
        } catch (NotAdmitted e) {
            throw new CommandFailedException(ExitCode.TAKEN, String.valueOf(e.getMessage()), e);
        }
        if (output.json()) {
            Json.print(
                    out(),
                    Json.object(
                            "name",
                            member.name(),
                            "owner",
                            member.owner(),
                            "trust",
                            trust,
                            "keys",
                            folder.path().toString()));
        } else {
            out().println("wrote the credentials of " + member + " to " + folder.path());
            out().println(trust);
        }
        return ExitCode.DONE.number();
    }

    private static JoinToken issue(CertificateAuthority authority, Member member, Duration validity)
            throws IOException {
        try {
            return authority.issue(member, validity);
        } catch (NotAdmitted e) {
            throw new CommandFailedException(ExitCode.TAKEN, String.valueOf(e.getMessage()), e);
        }
    }

    private static String formatAddress(HostPort tracker) {
        return tracker.port() == TrackerAddress.DEFAULT_PORT && !tracker.host().contains(":")
                ? tracker.host()
                : tracker.toString();
    }
}
