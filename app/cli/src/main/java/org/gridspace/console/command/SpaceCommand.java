package org.gridspace.console.command;

import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.gridspace.client.SpaceAddress;
import org.gridspace.console.outcome.CommandFailed;
import org.gridspace.console.outcome.ExitCode;
import org.gridspace.console.process.ProcessGuard;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.LocalHttp;
import org.gridspace.keys.Keys;
import org.gridspace.server.backup.BackupInfo;
import org.gridspace.server.backup.Beginning;
import org.gridspace.server.host.Keeping;
import org.gridspace.server.host.Restoring;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.relay.Relay;
import org.gridspace.tracker.relay.RelayLine;
import org.gridspace.viewer.GridSpaces;
import org.gridspace.viewer.OneSpace;
import org.gridspace.viewer.http.ConsoleServer;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code gridspace space NAME}: a host that exports a space and joins every tracker. */
@Command(
        name = "space",
        mixinStandardHelpOptions = true,
        header = "Starts a host, which exports a space.",
        description = {
            "Exports the space NAME and joins every tracker given or found. When it is registered, or listens and "
                    + "no tracker is up yet, it prints",
            "READY space NAME HOST:PORT [http://HOST:PORT]",
            "It ends with 0 when an administrator destroys the space (DestroyAdmin)."
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields before call
public final class SpaceCommand extends GridCommand {
    @Mixin
    private NetworkOptions network;

    @Parameters(paramLabel = "NAME", description = "The name that the space is found by.")
    private String name;

    @Option(
            names = "--port",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "Port of the space, 0 for any free one. Default: ${DEFAULT-VALUE}.")
    private int port;

    @Option(
            names = "--http",
            paramLabel = "PORT",
            defaultValue = "0",
            description = "Port of the downloadable proxy, 0 for any free one. Default: ${DEFAULT-VALUE}.")
    private int http;

    @Option(
            names = "--call-listeners",
            description =
                    "Call listeners straight from here when the process that registered them is gone; only at the address that it"
                            + " was connected from. Default: no.")
    private boolean callsListeners;

    @Option(
            names = "--console",
            paramLabel = "PORT",
            description = "Show the space to browsers at this port; 0 for any free one. Default: not at all.")
    private @Nullable Integer console;

    @Mixin
    private KeepingOptions kept;

    @Option(
            names = "--relay",
            paramLabel = "HOST[:PORT]",
            description =
                    "Let others reach the space through the relay there, as from behind a router; needs keys. Default: not.")
    private @Nullable String relay;

    @Option(
            names = "--restore",
            paramLabel = "FILE|DIR",
            description =
                    "Begin with the entries of another space: from a backup (gridspace backup), or from the --data directory of a"
                            + " host that has ended. The new space has an identity of its own, and the other one isn't touched. With"
                            + " --data, only for the first start.")
    private @Nullable Path restore;

    @Override
    public Integer call() throws Exception {
        ProcessGuard.watch("space " + name);
        Keeping keeping = kept.keeping();
        HostPort via =
                relay == null ? null : Misuse.checking("--relay", Relay::place).apply(relay);
        GridNetwork grid = network.network();
        network.warnIfInsecure(err());
        Registration.requireNotRevoked(grid);
        if (via != null
                && (Keys.ofProcess() == null
                        || !Objects.requireNonNull(Keys.ofProcess()).member().serves())) {
            throw Misuse.of("--relay needs keys with the role host");
        } else if (via == null && Keys.ofProcess() != null && grid.isLoopback() && !grid.areTrackersHere()) {
            err().println("gridspace: without --host ADDRESS other machines can't reach this space");
            err().flush();
        }
        SpaceHost host = start(
                Misuse.told(() -> new SpaceHostConfig(
                        name,
                        grid,
                        PortOption.check("--port", port),
                        PortOption.check("--http", http),
                        callsListeners,
                        keeping)),
                restoring());
        ClosedAtExit.of(host);
        if (via != null) {
            var own = new HostPort(host.address().host(), host.address().port());
            ClosedAtExit.of(RelayLine.open(own, true, () -> List.of(via), host::reachedAt));
        }
        ConsoleServer pages = console == null ? null : show(host, grid, console);
        Registration.awaitLed(name, host::awaitLed, host::otherKeepers);
        if (host.isEnding()) {
            host.awaitClosed();
            return ExitCode.DONE.number();
        }
        Registration.await(grid, host::awaitRegistered);
        SpaceAddress at = host.address();
        String page = host.http().map(uri -> " " + uri).orElse("");
        return ServiceLife.serve(out(), "space " + name + " " + HostPort.text(at.host(), at.port()) + page, () -> {
            if (pages != null) {
                out().println("To see into it: " + pages.unlockedUri());
                out().flush();
            }
            host.awaitClosed();
        });
    }

    private static ConsoleServer show(SpaceHost host, GridNetwork grid, int port) throws IOException {
        ConsoleServer pages = ConsoleServer.start(
                grid.host(), PortOption.check("--console", port), new OneSpace(host.address(), new GridSpaces(grid)));
        ClosedAtExit.of(pages);
        return pages;
    }

    private @Nullable Beginning restoring() throws IOException {
        if (restore == null) {
            return null;
        }
        Restoring found = Restoring.from(restore, name);
        BackupInfo from = found.beginning().from();
        err().println(
                        "gridspace: " + name + " begins as " + from.space() + " was at " + from.moment()
                                + "; entries whose lease has ended since are gone"
                                + (found.missing().isEmpty()
                                        ? ""
                                        : "; what only the hosts at " + found.missing() + " had is missing")
                                + (found.beginning().promised() == 0
                                        ? ""
                                        : "; " + found.beginning().promised()
                                                + " transactions of other managers, which that space had promised to commit, are undone"));
        return found.beginning();
    }

    private SpaceHost start(SpaceHostConfig config, @Nullable Beginning beginning) throws Exception {
        LocalHttp.dropSlow();
        try {
            return SpaceHost.start(config, beginning);
        } catch (BindException e) {
            throw new CommandFailed(ExitCode.TAKEN, e.getMessage() + " (--port " + port + " --http " + http + ")", e);
        }
    }
}
