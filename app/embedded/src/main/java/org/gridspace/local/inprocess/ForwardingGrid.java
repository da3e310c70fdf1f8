package org.gridspace.local.inprocess;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import net.jini.space.JavaSpace05;
import org.gridspace.annotation.Internal;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridHandle;
import org.gridspace.grid.GridLock;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Grid} that forwards calls to another grid. Subclasses implement {@link #close}. Thread-safe if the delegate
 * is.
 */
@Internal
public abstract class ForwardingGrid implements Grid {
    private final Grid grid;

    /**
     * Creates a grid that forwards to the given delegate.
     *
     * @param grid the grid to which calls are forwarded
     */
    protected ForwardingGrid(Grid grid) {
        this.grid = grid;
    }

    @Override
    public JavaSpace05 space() {
        return grid.space();
    }

    @Override
    public GridLock lock(String name) {
        return grid.lock(name);
    }

    @Override
    public <T extends SharedObject> T share(String name, Class<T> type, Supplier<? extends T> first) {
        return grid.share(name, type, first);
    }

    @Override
    public <T> GridHandle<T> handle(String name, Class<T> type, Supplier<? extends T> first) {
        return grid.handle(name, type, first);
    }

    @Override
    public GridReadWriteLock readWriteLock(String name) {
        return grid.readWriteLock(name);
    }

    @Override
    public GridSemaphore semaphore(String name, int permits) {
        return grid.semaphore(name, permits);
    }

    @Override
    public GridCountDownLatch countDownLatch(String name, int count) {
        return grid.countDownLatch(name, count);
    }

    @Override
    public GridCyclicBarrier cyclicBarrier(String name, int parties, @Nullable Runnable action) {
        return grid.cyclicBarrier(name, parties, action);
    }

    @Override
    public GridAtomicLong atomicLong(String name) {
        return grid.atomicLong(name);
    }

    @Override
    public <V> GridAtomicReference<V> atomicReference(String name) {
        return grid.atomicReference(name);
    }

    @Override
    public <K, V> ConcurrentMap<K, V> map(String name) {
        return grid.map(name);
    }

    @Override
    public <E> BlockingQueue<E> queue(String name, int capacity) {
        return grid.queue(name, capacity);
    }

    @Override
    public <T> T keep(T object) {
        return grid.keep(object);
    }

    @Override
    public void remove(Object object) {
        grid.remove(object);
    }

    @Override
    public void removeShared(String name) {
        grid.removeShared(name);
    }

    @Override
    public GridExecutor executor(String job, JobOptions options) {
        return grid.executor(job, options);
    }
}
