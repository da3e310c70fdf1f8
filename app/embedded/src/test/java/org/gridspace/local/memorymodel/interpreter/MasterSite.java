package org.gridspace.local.memorymodel.interpreter;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.function.BiFunction;
import org.gridspace.client.Query;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridLock;
import org.gridspace.local.memorymodel.program.Kind;
import org.gridspace.local.memorymodel.program.Start;

/** Runs the threads of a master. Thread-safe. */
final class MasterSite implements Site {
    private final Grid grid;
    private final TypedSpace space;
    private final UUID job;
    private final BiFunction<World, Integer, CompletableFuture<Map<String, Long>>> elsewhere;
    private final CompletableFuture<Map<String, Long>> result;
    private final Map<String, GridLock> locks = new ConcurrentHashMap<>();

    /**
     * @param elsewhere starts a thread in another process
     * @param result fails when a thread fails for which this master may be waiting at a synchronizer
     */
    MasterSite(
            Grid grid,
            UUID job,
            BiFunction<World, Integer, CompletableFuture<Map<String, Long>>> elsewhere,
            CompletableFuture<Map<String, Long>> result) {
        this.grid = grid;
        this.space = grid.typedSpace();
        this.job = job;
        this.elsewhere = elsewhere;
        this.result = result;
    }

    @Override
    public Callable<Map<String, Long>> fork(World world, int thread) {
        CompletableFuture<Map<String, Long>> child =
                world.program().threads().get(thread).start() == Start.THREAD
                        ? PlainThreads.start(thread, () -> Interpreter.run(world, this, thread))
                        : elsewhere.apply(world, thread);
        if (world.program().mastersWait()) {
            failTogether(child, result);
            failTogether(result, child);
        }
        return child::get;
    }

    /** Makes the second future fail when the first one fails. */
    static void failTogether(CompletableFuture<?> first, CompletableFuture<?> second) {
        first.exceptionally(failure -> {
            second.completeExceptionally(failure);
            return null;
        });
    }

    @Override
    public GridLock lock(String name) {
        return locks.computeIfAbsent(name, grid::lock);
    }

    @Override
    public Condition condition(String lock) {
        return lock(lock).newCondition("opened");
    }

    @Override
    public void writeEntry(String name, int number, boolean inTransaction) {
        Signal signal = Signal.of(job, name, number);
        if (inTransaction) {
            try (TypedTransaction transaction = space.begin(Signal.LONG_TIME)) {
                transaction.space().write(signal, Signal.LONG_TIME);
                transaction.commit();
            }
        } else {
            space.write(signal, Signal.LONG_TIME);
        }
    }

    @Override
    public void awaitEntry(String name, int number, Kind kind) throws InterruptedException {
        Query<Signal> query = Query.like(Signal.of(job, name, number));
        switch (kind) {
            case READ_ENTRY -> space.read(query, Signal.LONG_TIME).orElseThrow();
            case TAKEN_ENTRY -> space.take(query, Signal.LONG_TIME).orElseThrow();
            case CLAIMED_ENTRY ->
                space.claim(query, Retry.DEFAULT, Signal.LONG_TIME)
                        .orElseThrow()
                        .commit(List.of(), Signal.LONG_TIME);
            default -> {
                try (TypedTransaction transaction = space.begin(Signal.LONG_TIME)) {
                    transaction.space().take(query, Signal.LONG_TIME).orElseThrow();
                    transaction.commit();
                }
            }
        }
    }
}
