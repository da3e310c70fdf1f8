package org.gridspace.local.memorymodel.interpreter;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.function.Supplier;
import org.gridspace.grid.Grid;
import org.gridspace.task.SharedObject;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridMap;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;

/** Creates the synchronizers of a grid. */
record GridObjects(Grid grid) implements ObjectFactory {
    @Override
    public <T extends SharedObject> T sharedObject(String name, Class<T> type, Supplier<T> constructor) {
        return name == null ? constructor.get() : grid.share(name, type, constructor);
    }

    @Override
    public ReadWriteLock readWriteLock(String name) {
        return name == null ? new GridReadWriteLock() : grid.readWriteLock(name);
    }

    @Override
    public Blocker semaphore(String name, int permits) {
        GridSemaphore semaphore = name == null ? new GridSemaphore(permits) : grid.semaphore(name, permits);
        return new Blocker(semaphore::release, semaphore::acquire);
    }

    @Override
    public Blocker latch(String name) {
        GridCountDownLatch latch = name == null ? new GridCountDownLatch(1) : grid.countDownLatch(name, 1);
        return new Blocker(latch::countDown, latch::await);
    }

    @Override
    public Action barrier(String name, int parties, Runnable action) {
        GridCyclicBarrier barrier =
                name == null ? new GridCyclicBarrier(parties, action) : grid.cyclicBarrier(name, parties, action);
        return barrier::await;
    }

    @Override
    public Atomic atomicLong(String name) {
        GridAtomicLong number = name == null ? new GridAtomicLong(0) : grid.atomicLong(name);
        return new Atomic(number::get, number::set, number::compareAndSet);
    }

    @Override
    public Atomic atomicReference(String name) {
        GridAtomicReference<Long> reference = name == null ? new GridAtomicReference<>() : grid.atomicReference(name);
        return new Atomic(
                () -> Atomic.unboxed(reference.get()),
                value -> reference.set(Atomic.boxed(value)),
                (expected, value) -> reference.compareAndSet(Atomic.boxed(expected), Atomic.boxed(value)));
    }

    @Override
    public ConcurrentMap<Integer, Integer> map(String name) {
        return name == null ? new GridMap<>() : grid.map(name);
    }

    @Override
    public BlockingQueue<Integer> queue(String name, int capacity) {
        return name == null ? new GridQueue<>(capacity) : grid.queue(name, capacity);
    }
}
