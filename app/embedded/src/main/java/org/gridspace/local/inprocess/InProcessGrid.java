package org.gridspace.local.inprocess;

import java.io.IOException;
import org.gridspace.client.SpaceClients;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.ForwardingGrid;
import org.gridspace.grid.Grid;
import org.gridspace.grid.HostedGrid;
import org.gridspace.server.embedded.EmbeddedSpace;
import org.gridspace.worker.InProcessWorker;

/** The grid that {@link Grid#inProcess} returns, which runs its tasks on threads of this process. Thread-safe. */
public final class InProcessGrid extends ForwardingGrid {
    private static final String NAME = "in-process";
    /** Minimum number of slots, so that tasks can wait for each other as they can on a grid with several workers. */
    private static final int MIN_SLOTS = 4;

    private final EmbeddedSpace space;
    private final HostedGrid grid;
    private final InProcessTaskPool threads;
    private final InProcessWorker worker;

    private InProcessGrid(EmbeddedSpace space, HostedGrid grid, InProcessTaskPool threads) {
        super(grid);
        this.space = space;
        this.grid = grid;
        this.threads = threads;
        int slots = Math.max(MIN_SLOTS, Runtime.getRuntime().availableProcessors());
        this.worker = InProcessWorker.start(NAME, space.space(), slots, threads::runnerFor);
    }

    /** Starts an in-process grid. */
    public static InProcessGrid start() {
        EmbeddedSpace space = EmbeddedSpace.start(NAME);
        var threads = new InProcessTaskPool();
        try {
            return new InProcessGrid(space, HostedGrid.around(space.space(), threads::registerProgram), threads);
        } catch (GridUnavailable e) { // not expected: no network is involved
            space.close();
            throw e;
        }
    }

    @Override
    public void close() {
        grid.close();
        worker.close();
        threads.close();
        grid.forgetSpace();
        try {
            SpaceClients.shared(space.address()).close(); // or it would report that its space is gone
        } catch (IOException e) {
            return; // already closed
        } finally {
            space.close();
        }
    }
}
