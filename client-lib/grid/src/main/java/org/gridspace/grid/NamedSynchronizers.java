package org.gridspace.grid;

import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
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
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.wire.HeapRequest;
import org.jspecify.annotations.Nullable;

/**
 * Provides the named read-write locks, semaphores, latches, barriers, atomic variables and collections that all
 * programs of a space share. Each is the root of its own heap (a set of shared objects in the space). Thread-safe.
 */
final class NamedSynchronizers {
    private static final System.Logger LOG = System.getLogger(NamedSynchronizers.class.getName());

    /** The longest time by which an unreachable space or a busy object delays the closing of a grid. */
    private static final long LEAVE_MILLIS = 2_000;

    private static final int MAX_NAMES_SHOWN = 5;

    private final RemoteSpace space;
    private final NamedHeapRegistry heaps;

    /** The objects that can be kept, by the call that returns them. */
    private final Map<String, Keepable> keepables = new ConcurrentHashMap<>();

    private record Keepable(NamedHeapRegistry.Root root, Object handle, BooleanSupplier isEmpty) {
        boolean hasContentsThatExpire() {
            if (root.heap().isOver() || isEmpty.getAsBoolean()) {
                return false;
            }
            try {
                return root.renew(HeapLimits.LEASE_MILLIS) != HeapRequest.RenewHeap.KEEP;
            } catch (HeapFailure e) {
                return e.reason() == HeapFailure.Reason.REFUSED; // a space below feature level 6 keeps nothing
            }
        }
    }

    NamedSynchronizers(RemoteSpace space, NamedHeapRegistry heaps) {
        this.space = space;
        this.heaps = heaps;
    }

    private Cell cell(String kind, String name, Supplier<Cell> first) {
        return (Cell) root(kind, name, first).object();
    }

    /** Returns the only handle that this grid has for an object, by which {@link #keep} recognizes the object. */
    @SuppressWarnings("unchecked") // the kind determines the handle's class
    private <T> T keepable(
            String kind, String name, Supplier<Cell> first, Function<Cell, T> handles, Predicate<T> isEmpty) {
        NamedHeapRegistry.Root root = root(kind, name, first);
        T handle = handles.apply((Cell) root.object());
        var made = new Keepable(root, handle, () -> isEmpty.test(handle));
        return (T) keepables.merge(
                        kind + "(\"" + name + "\")",
                        made,
                        (known, same) -> known.root.object().equals(root.object()) ? known : made)
                .handle;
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
        return keepable("atomicLong", name, Cell::new, GridAtomicLong::new, number -> number.get() == 0);
    }

    <V> GridAtomicReference<V> atomicReference(String name) {
        return keepable(
                "atomicReference", name, Cell::new, GridAtomicReference::<V>in, reference -> reference.get() == null);
    }

    <K, V> ConcurrentMap<K, V> map(String name) {
        return keepable("map", name, Cell::new, GridMap<K, V>::new, Map::isEmpty);
    }

    <E> BlockingQueue<E> queue(String name, int capacity) {
        return keepable("queue", name, () -> GridQueue.make(capacity), GridQueue<E>::new, GridQueue::isEmpty);
    }

    /** See {@link Grid#keep}. */
    void keep(Object handle) {
        rootOf(handle).renew(HeapRequest.RenewHeap.KEEP);
    }

    /** See {@link Grid#remove}. */
    void remove(Object handle) {
        NamedHeapRegistry.Root root = rootOf(handle);
        try {
            root.renew(HeapRequest.RenewHeap.REMOVE);
        } catch (HeapFailure e) {
            if (e.reason() != HeapFailure.Reason.ENDED) {
                throw e;
            }
        }
        root.heap().onRemoved();
    }

    @SuppressWarnings("ReferenceEquality") // maps with the same contents are equal
    private NamedHeapRegistry.Root rootOf(Object handle) {
        for (Keepable each : keepables.values()) {
            if (each.handle == handle) {
                return each.root;
            }
        }
        throw new IllegalArgumentException(
                "cannot keep or remove this " + handle.getClass().getName()
                        + "; pass the object that map, queue, atomicLong or atomicReference of this grid returns");
    }

    /**
     * Ends the program's use of all named objects, and reports the changes and contents that will be lost.
     *
     * @param spaceRemains whether the space outlives the program
     */
    void leave(boolean spaceRemains, Consumer<String> warnings, Consumer<String> lostChanges)
            throws InterruptedException {
        List<SharedHeap> used = heaps.inUse();
        if (!used.isEmpty()) {
            DaemonThreads.start("gridspace-close", () -> leave(used, spaceRemains, warnings, lostChanges))
                    .join(LEAVE_MILLIS);
        }
    }

    private void leave(
            List<SharedHeap> used, boolean spaceRemains, Consumer<String> warnings, Consumer<String> lostChanges) {
        try {
            used.forEach(heap -> heap.leave(difference -> lostChanges.accept("This program " + difference)));
            List<String> calls = keepables.entrySet().stream()
                    .filter(each -> spaceRemains && each.getValue().hasContentsThatExpire())
                    .limit(MAX_NAMES_SHOWN)
                    .map(each -> "grid." + each.getKey())
                    .toList();
            if (!calls.isEmpty()) {
                warnings.accept(
                        "The contents of " + String.join(" and ", calls) + " will be lost one minute after the last"
                                + " program has stopped using them. To keep them, call grid.keep(" + calls.get(0)
                                + "); to discard them now, call grid.remove");
            }
        } catch (HeapFailure | IllegalArgumentException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the named objects while the grid closes", e);
        }
    }
}
