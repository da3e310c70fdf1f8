package org.gridspace.grid;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.RemoteSpace;
import org.gridspace.common.DaemonThreads;
import org.gridspace.task.heap.Cell;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.SharedHeap;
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
    private static final System.Logger LOG = System.getLogger(NamedSynchronizers.class.getName());

    /** The longest time by which an unreachable space or a busy object delays the closing of a grid. */
    private static final long LEAVE_MILLIS = 2_000;

    private final RemoteSpace space;
    private final NamedHeapRegistry heaps;

    NamedSynchronizers(RemoteSpace space, NamedHeapRegistry heaps) {
        this.space = space;
        this.heaps = heaps;
    }

    private Cell cell(String kind, String name, Supplier<Cell> first) {
        return (Cell) root(kind, name, first).object();
    }

    private <T> T keepable(String kind, String name, Supplier<Cell> first, Function<Cell, T> handles) {
        NamedHeapRegistry.Root root = root(kind, name, first);
        return root.handle(Cell.class, () -> handles.apply((Cell) root.object()));
    }

    private NamedHeapRegistry.Root root(String kind, String name, Supplier<Cell> first) {
        NamedHeapRegistry.checkName(name);
        Cell made = first.get(); // also validates the arguments
        Supplier<HeapCalls> calls = () -> {
            Class<?> program = CallerFinder.callerClass();
            return HeapCalls.named(space, program, program, heaps::ownerKey);
        };
        return heaps.root(kind, name, calls, () -> made);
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
        return keepable("atomicLong", name, Cell::new, GridAtomicLong::new);
    }

    <V> GridAtomicReference<V> atomicReference(String name) {
        return keepable("atomicReference", name, Cell::new, GridAtomicReference::<V>in);
    }

    <K, V> ConcurrentMap<K, V> map(String name) {
        return keepable("map", name, Cell::new, GridMap<K, V>::new);
    }

    <E> BlockingQueue<E> queue(String name, int capacity) {
        return keepable("queue", name, () -> GridQueue.make(capacity), GridQueue<E>::new);
    }

    /** Ends the program's use of all named objects, and reports the changes that will be lost. */
    void leave(Consumer<String> lostChanges) throws InterruptedException {
        List<SharedHeap> used = heaps.inUse();
        if (!used.isEmpty()) {
            DaemonThreads.start("gridspace-close", () -> leave(used, lostChanges))
                    .join(LEAVE_MILLIS);
        }
    }

    private static void leave(List<SharedHeap> used, Consumer<String> lostChanges) {
        try {
            used.forEach(heap -> heap.leave(difference -> lostChanges.accept("This program " + difference)));
        } catch (HeapFailure | IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the named objects while the grid closes", e);
        }
    }
}
