package org.gridspace.cli.command.service;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.gridspace.admin.grid.KnownSpaces;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.command.LocalGridLookup;
import org.gridspace.cli.command.LocalGridOptions;
import org.gridspace.cli.command.NetworkOptions;
import org.gridspace.cli.command.PortValidator;
import org.gridspace.cli.command.TrackerLookup;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.node.HostNameCertifier;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.common.Sha256;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.disk.UserFolder;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.local.registry.LocalGridRegistry;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleLoginLink;
import org.gridspace.webui.http.ConsoleServer;
import org.gridspace.webui.http.MetricsToken;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code gridspace console}, which serves the web console for the spaces of a grid. */
@Command(
        name = "console",
        header = "Start the web console for the spaces of a grid.",
        description = {
            "Serve web pages that show the health and contents of each space, and which clients are"
                    + " waiting and why. When the console is ready, the command prints:",
            "READY console - http://HOST:PORT",
            "It then prints a URL with an access key that also allows changes from the browser. With"
                    + " credentials and --host, the console uses HTTPS, and members log in with --link."
        })
public final class ConsoleCommand extends BaseCommand {
    private static final int DEFAULT_PORT = 8470;

    @Mixin
    private NetworkOptions network;

    @Mixin
    private LocalGridOptions local;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            defaultValue = "" + DEFAULT_PORT,
            description = "HTTP port of the console; 0 selects any free port. Default: ${DEFAULT-VALUE}.")
    private int http;

    @Option(
            names = "--link",
            paramLabel = "HOST:PORT",
            arity = "0..1",
            fallbackValue = "",
            description = "Print a link that logs one browser in to the running console at HOST:PORT with"
                    + " this member's rights, instead of starting a console. Without a value, the"
                    + " console registered with the tracker is used. Default: off.")
    private @Nullable String link;

    @Mixin
    private MetricsTokenOption metrics;

    @Override
    public Integer call() throws Exception {
        if (link != null) {
            return printLink(link);
        }
        MetricsToken token = metrics.token();
        int port = PortValidator.check("--http", http);
        LocalGridLookup chosen =
                local.finder(network, WaitLimit.standard(), this).localGrid(null);
        if (chosen != null) {
            Identity onlyThisUser = Identity.ANONYMOUS.asPrivate();
            ConsoleServer own =
                    ConsoleServer.start(GridNetwork.LOOPBACK, port, chosen.consoleSpaces(), onlyThisUser, token);
            CloseOnShutdown.of(own);
            return serve(own, "URL that opens the console: ", () -> {
                LocalGridRegistry.ofThisUser().awaitEnd(chosen.grid());
                throw new GridUnavailable("the local grid " + chosen + " has ended");
            });
        }
        GridNetwork grid = network.network();
        MemberCredentials keys = grid.identity().credentials();
        ConsoleServer console = ConsoleServer.start(
                grid.host(),
                port,
                new GridSpaceDirectory(grid),
                grid.identity(),
                token,
                KnownSpaces.in(spacesFile(grid, keys)),
                scrape -> CertificateMetrics.report(scrape, keys));
        CloseOnShutdown.of(console);
        if (keys != null && "https".equals(console.uri().getScheme())) {
            HostNameCertifier.certify(keys, grid.advertisedHost()).ifPresent(this::warnUncertified);
        }
        return serve(console, "URL that also allows changes: ", new CountDownLatch(1)::await);
    }

    /** Returns a file for each grid. A secured grid is known by its authority, because its trackers can move. */
    private static Path spacesFile(GridNetwork grid, @Nullable MemberCredentials keys) {
        byte[] identity = keys == null
                ? (grid.trackers() + " " + grid.groups()).getBytes(StandardCharsets.UTF_8)
                : keys.authority().getPublicKey().getEncoded();
        return UserFolder.gridspaceDirectory().resolve("consoles").resolve(Sha256.hexOf(identity));
    }

    private int serve(ConsoleServer console, String linkLabel, ServiceLifecycle.Termination<RuntimeException> end)
            throws Exception {
        return ServiceLifecycle.serve(out(), "console - " + console.uri(), () -> {
            out().println(linkLabel + console.unlockedUri());
            out().flush();
            end.await();
        });
    }

    private void warnUncertified(String problem) {
        err().println("gridspace console: " + problem
                + ". Browsers will warn even if they trust the grid's certificate authority; compare the"
                + " fingerprint that `gridspace console --link` prints");
        err().flush();
    }

    private int printLink(String named) throws IOException, InterruptedException {
        MemberCredentials keys =
                ProcessCredentials.forNetwork(network.insecureNetwork()).credentials();
        if (keys == null) {
            throw UsageErrors.of("--link requires credentials, but this machine has none; get"
                    + " them with `gridspace join HOST TOKEN`");
        }
        IOException last = null;
        for (URI console : named.isEmpty()
                ? registered()
                : List.of(UsageErrors.checking("--link", ConsoleCommand::consoleUri)
                        .apply(named))) {
            try {
                ConsoleLoginLink made = ConsoleLoginLink.from(console, keys);
                out().println(made.link());
                out().flush();
                err().println("gridspace console: " + made.advice());
                err().flush();
                return ExitCode.DONE.number();
            } catch (NotAdmitted e) {
                throw e;
            } catch (IOException e) {
                last = new IOException(
                        "cannot get a login link from the console at " + console.getAuthority() + ": " + e.getMessage(),
                        e);
            }
        }
        throw last == null
                ? new CommandFailedException(
                        ExitCode.UNREACHABLE,
                        "no console is running in this grid; start one with" + " `gridspace console --host ADDRESS`")
                : new CommandFailedException(ExitCode.UNREACHABLE, String.valueOf(last.getMessage()), last);
    }

    private List<URI> registered() throws InterruptedException {
        try (TrackerLookup grid = TrackerLookup.open(network.network(), WaitLimit.standard(), err())) {
            return registered(grid, null);
        }
    }

    /**
     * Returns the registered consoles, newest first, with those on loopback addresses last.
     *
     * @param space a space that the consoles must show, or null for any
     */
    public static List<URI> registered(TrackerLookup grid, @Nullable String space) throws InterruptedException {
        return grid.members(MemberQuery.ofKind(MemberInfo.CONSOLE)).stream()
                .filter(member -> space == null
                        || space.equals(member.info().attributes().getOrDefault(SpaceDirectory.ONLY_SPACE, space)))
                .sorted(Comparator.comparing(
                                (FoundMember member) -> member.info().address().startsWith("127."))
                        .thenComparing(FoundMember::since, Comparator.reverseOrder()))
                .map(member -> consoleUri(member.info().address()))
                .toList();
    }

    private static URI consoleUri(String address) {
        URI given = URI.create("https://" + address.replaceFirst("^https?://", ""));
        if (given.getAuthority() == null) {
            throw new IllegalArgumentException("'" + address + "' is not of the form HOST:PORT");
        }
        return URI.create("https://" + HostPort.parse(given.getAuthority(), DEFAULT_PORT));
    }
}
