package org.gridspace.local.inprocess;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.client.SpaceClients;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.HostedGrid;
import org.gridspace.grid.TestLender;
import org.gridspace.grid.launch.ConsoleProvider;
import org.gridspace.job.Owner;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.local.console.LocalConsole;
import org.gridspace.server.embedded.EmbeddedSpace;
import org.jspecify.annotations.Nullable;

/** The grid that {@link Grid#inProcess} returns, which runs its tasks on threads of this process. Thread-safe. */
public final class InProcessGrid extends ForwardingGrid {
    private static final String NAME = "in-process";
    /** Minimum number of slots, so that tasks can wait for each other as they can on a grid with several workers. */
    private static final int MIN_SLOTS = 4;

    private final EmbeddedSpace space;
    private final HostedGrid grid;
    private final InProcessTaskPool threads;
    private final ThreadWorker worker;
    private final Map<String, ThreadWorker> lenders = new LinkedHashMap<>(); // guarded by this, as is isClosed
    private final LocalConsole console;
    private boolean isClosed;

    private InProcessGrid(
            EmbeddedSpace space, HostedGrid grid, InProcessTaskPool threads, LocalConsole console, int slots) {
        super(grid);
        this.space = space;
        this.grid = grid;
        this.threads = threads;
        this.console = console;

        this.worker = new ThreadWorker(NAME, space.space(), slots, threads);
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

    /** Implements {@link TestLender#join}. */
    public synchronized TestLender addLender(String name) {
        String owner = new Owner(name, name).key();
        if (isClosed) {
            throw new IllegalStateException("cannot add the lender " + owner + ", because the grid is closed");
        } else if (lenders.containsKey(owner)) {
            throw new IllegalArgumentException(
                    "the grid already has a lender named " + owner + "; choose another name");
        } else if (lenders.isEmpty()) {
            grid.honorQuorums();
            worker.vanish();
        }
        var lender = new ThreadWorker(owner, space.space(), 1, threads);
        lenders.put(owner, lender);
        return lender;
    }

    private synchronized List<MemberInfo> workers() {
        Collection<ThreadWorker> working = lenders.isEmpty() ? List.of(worker) : lenders.values();
        return isClosed ? List.of() : working.stream().map(ThreadWorker::info).toList();
    }

    private synchronized void closeWorkers() {
        isClosed = true;
        worker.close();
        lenders.values().forEach(ThreadWorker::close);
    }

    @Override
    public void close() {
        try {
            grid.close();
        } finally {
            closeWorkers();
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
