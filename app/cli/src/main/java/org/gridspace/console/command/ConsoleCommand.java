package org.gridspace.console.command;

import java.io.IOException;
import java.net.URI;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.viewer.GridSpaces;
import org.gridspace.viewer.http.ConsoleLink;
import org.gridspace.viewer.http.ConsoleServer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code gridspace console}: a look into a grid's spaces with a browser. */
@Command(
        name = "console",
        mixinStandardHelpOptions = true,
        header = "Shows a grid's spaces to a browser.",
        description = {
            "Serves pages that say how the spaces of a grid are, what is in them, who waits and why. Prints",
            "READY console - http://HOST:PORT",
            "and the address with the key that lets a browser change something. With keys and --host it speaks HTTPS, and members log in by --link."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class ConsoleCommand extends GridCommand {
    private static final int USUAL_PORT = 8470;

    @Mixin
    private NetworkOptions network;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            defaultValue = "" + USUAL_PORT,
            description = "Where to serve the pages; 0 for any free port. Default: ${DEFAULT-VALUE}.")
    private int http;

    @Option(
            names = "--link",
            paramLabel = "HOST:PORT",
            arity = "0..1",
            fallbackValue = "",
            description =
                    "Serve nothing, and print a link that logs one browser in at a running console, with this member's rights. Default: the console that the tracker knows.")
    private @Nullable String link;

    @Override
    public Integer call() throws Exception {
        if (link != null) {
            return printLink(link);
        }
        GridNetwork grid = network.network();
        ConsoleServer console =
                ConsoleServer.start(grid.host(), PortOption.check("--http", http), new GridSpaces(grid));
        ClosedAtExit.of(console);
        return ServiceLife.serve(out(), "console - " + console.uri(), () -> {
            out().println("To change something, too: " + console.unlockedUri());
            out().flush();
            new CountDownLatch(1).await();
        });
    }

    private int printLink(String named) throws IOException, InterruptedException {
        Membership keys = Keys.ofProcess();
        if (keys == null) {
            throw Misuse.of("--link is for members, and there are no keys here: `gridspace join HOST TOKEN` gets some");
        }
        IOException last = null;
        for (URI console : named.isEmpty()
                ? registered()
                : List.of(Misuse.checking("--link", ConsoleCommand::place).apply(named))) {
            try {
                ConsoleLink made = ConsoleLink.from(console, keys);
                out().println(made.link());
                out().flush();
                err().println("gridspace console: " + made.advice());
                err().flush();
                return ExitCode.DONE.number();
            } catch (NotAdmitted e) {
                throw e;
            } catch (IOException e) {
                last = new IOException(
                        "the console at " + console.getAuthority() + " gives no link: " + e.getMessage(), e);
            }
        }
        throw last == null
                ? new CommandFailed(
                        ExitCode.UNREACHABLE,
                        "no console runs in this grid; `gridspace console --host ADDRESS` starts one")
                : new CommandFailed(ExitCode.UNREACHABLE, String.valueOf(last.getMessage()), last);
    }

    /** Those that every machine reaches first, of these the newest. */
    private List<URI> registered() throws InterruptedException {
        try (GridLookup grid = GridLookup.open(network.network(), WaitLimit.standard(), err())) {
            return grid.members().stream()
                    .filter(member -> member.info().kind().equals(MemberInfo.CONSOLE))
                    .sorted(Comparator.comparing((FoundMember member) ->
                                    member.info().address().startsWith("127."))
                            .thenComparing(FoundMember::since, Comparator.reverseOrder()))
                    .map(member -> place(member.info().address()))
                    .toList();
        }
    }

    private static URI place(String address) {
        URI given = URI.create("https://" + address.replaceFirst("^https?://", ""));
        if (given.getHost() == null) {
            throw new IllegalArgumentException("'" + address + "' isn't HOST:PORT");
        }
        return URI.create("https://" + given.getHost() + ":" + (given.getPort() < 0 ? USUAL_PORT : given.getPort()));
    }
}
