package org.gridspace.local;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClients;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.ForwardingGrid;
import org.gridspace.grid.Grid;
import org.gridspace.grid.HostedGrid;
import org.gridspace.grid.LocalOptions;
import org.gridspace.server.host.NameTaken;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;

/**
 * A whole grid that belongs to this process: tracker and space within it, workers as sandboxed processes of their own. It
 * is bound to loopback, in a discovery group of its own so that no stranger's worker finds it by multicast. A worker that
 * dies is replaced. Everything ends when this is closed, and the workers end when this process does, however it does.
 *
 * <p>Thread-safe.
 */
public final class EmbeddedGrid extends ForwardingGrid {
    private static final Logger LOG = System.getLogger(EmbeddedGrid.class.getName());
    private static final String SPACE = "local";

    private final JarCopies jars;
    private final TrackerServer tracker;
    private final WorkerFleet workers;
    private final SpaceHost space;
    private final HostedGrid grid;

    private EmbeddedGrid(JarCopies jars, TrackerServer tracker, WorkerFleet workers, SpaceHost space, HostedGrid grid) {
        super(grid);
        this.jars = jars;
        this.tracker = tracker;
        this.workers = workers;
        this.space = space;
        this.grid = grid;
    }

    /**
     * Starts it; tasks can be submitted when this returns, though workers may still be on their way. If none can run here, tasks fail with a {@link
     * GridUnavailable} that says why.
     *
     * @param workers how many worker processes, 1 or more
     * @throws GridUnavailable if it doesn't come up
     */
    public static EmbeddedGrid start(int workers) {
        return start(LocalOptions.builder().workers(workers).build());
    }

    /**
     * As {@link #start(int)}, with options for the workers and their tasks.
     *
     * @throws GridUnavailable if it doesn't come up
     */
    public static EmbeddedGrid start(LocalOptions options) {
        try (var started = new Undo()) {
            JarCopies jars = started.later(new JarCopies());
            List<String> groups = List.of("gridspace-local-" + UUID.randomUUID());
            TrackerServer tracker = started.later(
                    TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, groups, false)));
            WorkerFleet fleet = started.later(
                    WorkerFleet.start(options.workers(), WorkerCommandLine.of(tracker.address(), options, jars)));
            var network = new GridNetwork(List.of(tracker.address()), groups, GridNetwork.LOOPBACK, false);
            SpaceHost space = started.later(SpaceHost.start(new SpaceHostConfig(SPACE, network, 0, 0)));
            HostedGrid grid = started.later(HostedGrid.connect(new RemoteSpace(space.address()), network));
            started.keep();
            fleet.anyReady().exceptionally(failure -> {
                grid.breakOff(noWorker(failure));
                return "";
            });
            return new EmbeddedGrid(jars, tracker, fleet, space, grid);
        } catch (IOException | NameTaken e) {
            throw new GridUnavailable("the embedded grid doesn't start: " + e.getMessage(), e);
        }
    }

    /** The address that {@link Grid#connect} takes, for other programs on this machine. */
    public String uri() {
        return "jini://" + tracker.address() + "/" + SPACE;
    }

    /** The tracker and nothing else, for whoever wants to look into this grid. */
    public GridNetwork network() {
        return GridNetwork.loopback(tracker.address());
    }

    /** The worker processes that run now; one that died is missing until it has been replaced. */
    public List<ProcessHandle> workers() {
        return workers.handles();
    }

    /**
     * Completes when a worker is ready and registered; fails with {@link GridUnavailable} if none can run here. Jobs can be
     * submitted before.
     */
    public CompletableFuture<Void> ready() {
        return workers.anyReady().handle((line, failure) -> {
            if (failure != null) {
                throw noWorker(failure);
            }
            return null;
        });
    }

    private static GridUnavailable noWorker(Throwable failure) {
        return new GridUnavailable("no worker process runs here: " + failure.getMessage(), failure);
    }

    @Override
    public void close() {
        grid.close();
        workers.close();
        grid.forgetSpace();
        endSession();
        space.close();
        tracker.close();
        try {
            jars.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "copies of jars stay until this process ends", e);
        }
    }

    /** The session that this process's proxies share would complain that its space is gone. */
    private void endSession() {
        try {
            SpaceClients.shared(space.address()).close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "no session to end", e);
        }
    }
}
