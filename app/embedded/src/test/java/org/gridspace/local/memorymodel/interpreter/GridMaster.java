package org.gridspace.local.memorymodel.interpreter;

import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceAddress;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.HostedGrid;
import org.gridspace.local.memorymodel.program.Master;
import org.gridspace.local.memorymodel.program.Program;
import org.gridspace.local.memorymodel.program.Start;

/** Runs programs on a grid, which it closes when it is closed. Thread-safe. */
public final class GridMaster implements Master {
    private final Grid grid;

    public GridMaster(Grid grid) {
        this.grid = grid;
    }

    /** Connects to a space. The arguments are of the JDK's types, because the caller may have other copies of ours. */
    public GridMaster(String host, int port, UUID id, String name) {
        this(HostedGrid.around(new RemoteSpace(new SpaceAddress(host, port, id, name)), (code, loader) -> {}));
    }

    @Override
    public CompletableFuture<Map<String, Long>> run(Program program, Master other) {
        return PlainThreads.start(0, () -> {
            GridExecutor pool = grid.executor("seed " + program.seed());
            try {
                return runJob(program, pool, other);
            } finally {
                pool.shutdownNow();
                pool.close();
            }
        });
    }

    private Map<String, Long> runJob(Program program, GridExecutor pool, Master other) throws Exception {
        CompletableFuture<Map<String, Long>> result = start(
                program,
                0,
                pool.jobId(),
                (world, thread) -> program.threads().get(thread).start() == Start.PROGRAM
                        ? other.runThread(program, thread, pool.jobId())
                        : pool.submit(new TaskSite.Task(world, thread)).toCompletableFuture());
        try {
            return result.get();
        } finally {
            result.cancel(true);
        }
    }

    @Override
    public CompletableFuture<Map<String, Long>> runThread(Program program, int thread, UUID job) {
        return start(program, thread, job, (world, child) -> {
            throw new IllegalArgumentException("a second master starts only plain threads");
        });
    }

    private CompletableFuture<Map<String, Long>> start(
            Program program,
            int thread,
            UUID job,
            BiFunction<World, Integer, CompletableFuture<Map<String, Long>>> elsewhere) {
        var result = new CompletableFuture<Map<String, Long>>();
        var site = new MasterSite(grid, job, elsewhere, result);
        CompletableFuture<Map<String, Long>> running = PlainThreads.start(
                thread, () -> Interpreter.run(World.create(program, new GridObjects(grid), thread != 0), site, thread));
        running.thenAccept(result::complete);
        MasterSite.failTogether(running, result);
        MasterSite.failTogether(result, running);
        return result;
    }

    @Override
    public void close() {
        grid.close();
        if (grid instanceof HostedGrid hosted) {
            hosted.forgetSpace();
        }
    }
}
