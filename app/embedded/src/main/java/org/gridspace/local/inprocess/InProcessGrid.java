package org.gridspace.local.inprocess;

import java.io.IOException;
import java.util.List;
import org.gridspace.client.SpaceClients;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.HostedGrid;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.local.console.LocalConsole;
import org.gridspace.server.embedded.EmbeddedSpace;
import org.gridspace.worker.InProcessWorker;
import org.jspecify.annotations.Nullable;

/** The grid that {@link Grid#inProcess} returns, which runs its tasks on threads of this process. Thread-safe. */
public final class InProcessGrid extends ForwardingGrid {
    private static final String NAME = "in-process";
    /** Minimum number of slots, so that tasks can wait for each other as they can on a grid with several workers. */
    private static final int MIN_SLOTS = 4;

    private final EmbeddedSpace space;
    private final HostedGrid grid;
    private final InProcessTaskPool threads;
    private final InProcessWorker worker;
    private final LocalConsole console;
    private volatile boolean isClosed;

    private InProcessGrid(
            EmbeddedSpace space, HostedGrid grid, InProcessTaskPool threads, LocalConsole console, int slots) {
        super(grid);
        this.space = space;
        this.grid = grid;
        this.threads = threads;
        this.console = console;

        this.worker = InProcessWorker.start(NAME, space.space(), slots, threads::runnerFor, threads::dropResidents);
    }

    /** Starts an in-process grid. */
    public static InProcessGrid start() {
        return start(null);
    }

    /** @param faults decides which tasks are lost; null if none are */
    static InProcessGrid start(@Nullable FaultPlan faults) {
        return start(Math.max(MIN_SLOTS, Runtime.getRuntime().availableProcessors()), faults);
    }

    /** Starts a grid that runs the given number of tasks at once. */
    public static InProcessGrid start(int slots) {
        return start(slots, null);
    }

    private static InProcessGrid start(int slots, @Nullable FaultPlan faults) {
        LocalConsole console = LocalConsole.ifRequested(ConsoleProvider.NO_PORT);
        EmbeddedSpace space = EmbeddedSpace.start(NAME);
        var threads = new InProcessTaskPool(faults);
        InProcessGrid started;
        try {
            started = new InProcessGrid(
                    space, HostedGrid.around(space.space(), threads::registerProgram), threads, console, slots);
        } catch (GridUnavailable e) { // not expected: no network is involved
            space.close();
            throw e;
        }
        try {
            console.open(space.address(), ProcessCredentials.identity(), started::workers);
            return started;
        } catch (GridUnavailable e) {
            started.close();
            throw e;
        }
    }

    EmbeddedSpace embeddedSpace() {
        return space;
    }

    /** Ends the threads that {@link #close} has left, and returns whether those of tasks have ended in time. */
    boolean endThreads(long millis) throws InterruptedException {
        grid.endCallbacks();
        return threads.awaitEnd(millis);
    }

    private List<MemberInfo> workers() {
        return isClosed ? List.of() : List.of(worker.info());
    }

    @Override
    public void close() {
        try {
            grid.close();
        } finally {
            worker.close();
            isClosed = true;
            threads.close();
            grid.forgetSpace();
            console.closeWith(this::stopSpace);
        }
    }

    private void stopSpace() {
        try {
            SpaceClients.shared(space.address()).close(); // or it would report that its space is gone
        } catch (IOException e) {
            return; // already closed
        } finally {
            space.close();
        }
    }
}
