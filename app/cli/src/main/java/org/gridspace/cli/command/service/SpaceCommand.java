package org.gridspace.cli.command.service;

import java.io.IOException;
import java.net.BindException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.gridspace.admin.space.SingleSpaceDirectory;
import org.gridspace.cli.command.BaseCommand;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.command.NetworkOptions;
import org.gridspace.cli.command.PortValidator;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.cli.node.MetricsSettings;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.cli.process.FatalErrorHandler;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.disk.UserFolder;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.backup.BackupInfo;
import org.gridspace.server.backup.RestoredSpaceState;
import org.gridspace.server.host.DataFolders;
import org.gridspace.server.host.RestoreSource;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.tracker.relay.Relay;
import org.gridspace.tracker.relay.RelayClient;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleServer;
import org.gridspace.webui.http.MetricsServer;
import org.gridspace.webui.metrics.HostMetrics;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Implements {@code gridspace space NAME}, which starts a host that serves a space and registers with every tracker.
 */
@Command(
        name = "space",
        header = "Start a host that serves a space.",
        description = {
            "Serve the space NAME and register it with every tracker that is specified"
                    + " or discovered. Once the space is registered, or is listening while"
                    + " no tracker is running yet, the command prints:",
            "READY space NAME HOST:PORT",
            "The command exits with code 0 when an administrator destroys the space, or later if the host still"
                    + " has replicas of other spaces."
        })
public final class SpaceCommand extends BaseCommand {
    @Mixin
    private NetworkOptions network;

    @Parameters(paramLabel = "NAME", description = "Name under which clients find the space.")
    private String name;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "Port of the space; 0 selects 4234, or any free port on loopback. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = "--call-listeners",
            description = "Call remote event listeners directly from this host after the process that"
                    + " registered them has exited. Only listeners at the address from which"
                    + " that process connected are called. Default: off.")
    private boolean callsListeners;

    @Option(
            names = "--console",
            paramLabel = "PORT",
            description = "Port on which to serve the web console for this space; 0"
                    + " selects any free port. Default: no console.")
    private @Nullable Integer console;

    @Mixin
    private MetricsOptions metrics;

    @Mixin
    private StorageOptions storage;

    @Option(
            names = "--relay",
            paramLabel = "HOST[:PORT]",
            description = "Relay through which other members reach the space, for example when this host is"
                    + " behind NAT. Requires credentials with the host role. Default: no relay.")
    private @Nullable String relay;

    @Option(
            names = "--restore",
            paramLabel = "FILE|DIR",
            description = "Backup file (from `gridspace backup`) or --data directory of a stopped"
                    + " host from which to load the initial entries. The new space gets its"
                    + " own ID, and the source is not modified. Use this"
                    + " option only for the first start. Default: none.")
    private @Nullable Path restore;

    @Override
    public Integer call() throws Exception {
        FatalErrorHandler.install("space " + name);
        Path usual = usualFolders().resolve(folderName(name));
        StorageConfig keeping = storage.storage(usual);
        if (keeping != null && restore == null) {
            requireNothingLeftBehind(name, usual, keeping);
        }
        MetricsSettings scraping = metrics.settings();
        HostPort via = relay == null
                ? null
                : UsageErrors.checking("--relay", Relay::place).apply(relay);
        GridNetwork grid = network.network();
        network.warnIfInsecure(err());
        ServiceStartupChecks.requireNotRevoked(grid);
        MemberCredentials keys = grid.identity().credentials();
        if (via != null && (keys == null || !keys.member().serves())) {
            throw UsageErrors.of("--relay requires credentials with the host role"
                    + "; join the grid with a token from `gridspace keys issue NAME --role host`");
        } else if (keys != null && !keys.member().serves() && grid.isLoopback()) {
            err().println(
                            "gridspace: " + keys.member() + " lacks the host role, so the grid's trackers will not"
                                    + " list this space, and other members cannot use it; join with a token from `gridspace keys issue NAME --role host`");
            err().flush();
        } else if (via == null && keys != null && grid.isLoopback() && !grid.areTrackersHere()) {
            err().println("gridspace: other machines cannot reach this space unless you specify --host ADDRESS");
            err().flush();
        }
        SpaceHostConfig config = UsageErrors.validate(
                () -> new SpaceHostConfig(name, grid, PortValidator.check("--port", port), callsListeners, keeping));
        SpaceHost host = start(config, restoring(keeping));
        ServedSpace served = CloseOnShutdown.of(new ServedSpace(config, host)).get();
        ServiceLifecycle.logVersion("space " + name);

        if (via != null) {
            var own = new HostPort(host.address().host(), host.address().port());
            CloseOnShutdown.of(RelayClient.open(grid.identity(), own, true, () -> List.of(via), served::reachedAt));
        }
        ConsoleServer pages = console == null ? null : startConsole(host, grid, console);
        MetricsServer scraped = scraping == null ? null : startMetrics(served, grid, scraping);
        awaitReady(host, grid);
        if (host.isStopping() || host.isDestroyed()) {
            host.awaitClosed();
            return ExitCode.DONE.number();
        }
        SpaceAddress at = host.address();
        return ServiceLifecycle.serve(out(), "space " + name + " " + HostPort.text(at.host(), at.port()), () -> {
            if (pages != null) {
                out().println("Web console: " + pages.unlockedUri());
                out().flush();
            }
            MetricsOptions.print(out(), scraped);
            served.awaitClosed();
        });
    }

    /** Refuses a new directory while the default one has the entries of a space of this name. */
    static void requireNothingLeftBehind(String name, Path usual, StorageConfig keeping) {
        if (!keeping.isDefault() && !DataFolders.isOfHost(keeping.directory()) && DataFolders.holdsData(usual)) {
            throw UsageErrors.of("the space " + name + " has its data in " + usual + "; pass that directory to --data."
                    + " To start with an empty space, rename or delete it");
        }
    }

    /** Returns the directory in which each space without {@code --data} has a folder. */
    public static Path usualFolders() {
        return UserFolder.gridspaceDirectory().resolve("spaces");
    }

    /** Returns a file name that no other space has, even on a file system that ignores case. */
    static String folderName(String space) {
        return space.matches("[a-z0-9][a-z0-9._-]{0,99}")
                ? space
                : space.substring(0, Math.min(space.length(), 40)).replaceAll("\\W", "_") + "+"
                        + UUID.nameUUIDFromBytes(space.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns early if the host stops. */
    private void awaitReady(SpaceHost host, GridNetwork grid) throws Exception {
        ServiceStartupChecks.awaitLeader(name, host::awaitLeader, host::otherReplicaHosts);
        if (!host.isStopping() && !host.isDestroyed()) {
            ServiceStartupChecks.await(grid, host::awaitRegistered);
            host.awaitReplicas();
        }
        if (ServiceLifecycle.isProbed()) {
            host.awaitCaughtUp(); // a rolling update stops the next host as soon as this one is ready
        }
    }

    private static MetricsServer startMetrics(ServedSpace host, GridNetwork grid, MetricsSettings settings)
            throws IOException {
        var spaces = new HostMetrics();
        return CloseOnShutdown.of(
                        settings.serve(grid, (scrape, reader) -> spaces.report(scrape, host.localReplicas(), reader)))
                .get();
    }

    private ConsoleServer startConsole(SpaceHost host, GridNetwork grid, int port) throws IOException {
        ConsoleServer pages = ConsoleServer.start(
                grid.host(),
                PortValidator.check("--console", port),
                new SingleSpaceDirectory(host.address(), grid.identity(), new GridSpaceDirectory(grid)),
                grid.identity(),
                metrics.token());
        CloseOnShutdown.of(pages);
        return pages;
    }

    private @Nullable RestoredSpaceState restoring(@Nullable StorageConfig keeping) throws IOException {
        if (restore == null) {
            return null;
        }
        RestoreSource found = RestoreSource.from(restore, name, keeping);
        BackupInfo from = found.seed().from();
        err().println("gridspace: restoring " + name + " from " + from.space() + " as of " + from.moment()
                + "; entries whose leases have expired since then are dropped"
                + (found.otherHosts().isEmpty()
                        ? ""
                        : "; data stored only on the hosts at " + found.otherHosts() + " is missing")
                + (found.seed().abortedPrepared() == 0
                        ? ""
                        : "; " + found.seed().abortedPrepared()
                                + " prepared transactions of external transaction managers are rolled back"));
        return found.seed();
    }

    private SpaceHost start(SpaceHostConfig config, @Nullable RestoredSpaceState seed) throws Exception {
        try {
            return SpaceHost.start(config, seed);
        } catch (BindException e) {
            throw new CommandFailedException(ExitCode.TAKEN, e.getMessage() + " (now --port " + port + ")", e);
        }
    }
}
