package org.gridspace.grid;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Supplier;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridMap;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.jspecify.annotations.Nullable;

/**
 * Provides the named read-write locks, semaphores, latches, barriers, atomic variables and collections that all
 * programs of a space share. Each is the root of its own heap (a set of shared objects in the space). Thread-safe.
 */
final class NamedSynchronizers {
    private final RemoteSpace space;
    private final NamedHeapRegistry heaps;

    NamedSynchronizers(RemoteSpace space, NamedHeapRegistry heaps) {
        this.space = space;
        this.heaps = heaps;
    }

    private Cell cell(String kind, String name, Supplier<Cell> first) {
        NamedHeapRegistry.checkName(name);
        Cell made = first.get(); // also validates the arguments
        Supplier<HeapCalls> calls = () -> {
            Class<?> program = CallerFinder.callerClass();
            return HeapCalls.named(space, program, program, heaps::ownerKey);
        };
        return (Cell) heaps.root(kind, name, calls, () -> made).object();
    }

    GridReadWriteLock readWriteLock(String name) {
        return new GridReadWriteLock(cell("readWriteLock", name, Cell::new));
    }

    GridSemaphore semaphore(String name, int permits) {
        return new GridSemaphore(cell("semaphore", name, () -> GridSemaphore.make(permits)));
    }

    GridCountDownLatch countDownLatch(String name, int count) {
        return new GridCountDownLatch(cell("countDownLatch", name, () -> GridCountDownLatch.make(count)));
    }

    GridCyclicBarrier cyclicBarrier(String name, int parties, @Nullable Runnable action) {
        return new GridCyclicBarrier(cell("cyclicBarrier", name, () -> GridCyclicBarrier.make(parties)), action);
    }

    GridAtomicLong atomicLong(String name) {
        return new GridAtomicLong(cell("atomicLong", name, Cell::new));
    }

    <V> GridAtomicReference<V> atomicReference(String name) {
        return new GridAtomicReference<>(cell("atomicReference", name, Cell::new));
    }

    <K, V> ConcurrentMap<K, V> map(String name) {
        return new GridMap<>(cell("map", name, Cell::new));
    }

    <E> BlockingQueue<E> queue(String name, int capacity) {
        return new GridQueue<>(cell("queue", name, () -> GridQueue.make(capacity)));
    }
}
