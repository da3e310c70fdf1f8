package org.gridspace.task.heap;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Lets every synchronizer order all shared memory of a process, as in Java. A release publishes the calling thread's
 * changes in every heap, and an acquisition refreshes every heap.
 *
 * <p>Only heaps with shared objects or arrays take part. The cells of a synchronizer are read under their own monitors,
 * or by {@link UnlockedReads}, so a heap of cells costs no request here. Thread-safe.
 */
public final class MemoryOrder {
    static final MemoryOrder OF_PROCESS = new MemoryOrder();

    private final CopyOnWriteArrayList<LocalHeap> heaps = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<UnlockedReads> reads = new CopyOnWriteArrayList<>();
    private volatile int size; // written under this

    /** Creates the order of a process without heaps. */
    MemoryOrder() {}

    /** Returns whether {@link #release} and {@link #acquire} have anything to do, and so may block. */
    public static boolean isNeeded() {
        return OF_PROCESS.size > 0;
    }

    /**
     * Publishes the calling thread's changes to shared objects. Call this before an action that another process can
     * observe.
     *
     * @throws HeapFailure if the changes cannot be published
     */
    public static void release() {
        OF_PROCESS.release(false);
    }

    /** Like {@link #release}, for a thread that is about to give up a lock. */
    public static void releaseLock() {
        OF_PROCESS.release(true);
    }

    /**
     * Makes all published changes to shared objects visible. Call this after observing an action of another process.
     *
     * @throws HeapFailure if the changes cannot be fetched
     */
    public static void acquire() {
        OF_PROCESS.acquireAllBut(null);
    }

    /** Prepares an action outside the heaps. A later unlocked read must not appear to precede it. */
    void release(boolean endsSection) {
        releaseAllBut(null, endsSection);
        expireReadsBut(null);
    }

    synchronized void add(LocalHeap heap) {
        heaps.addIfAbsent(heap);
        count();
    }

    synchronized void remove(LocalHeap heap) {
        heaps.remove(heap);
        count();
    }

    synchronized void addReads(UnlockedReads ofHeap) {
        reads.addIfAbsent(ofHeap);
        count();
    }

    synchronized void removeReads(UnlockedReads ofHeap) {
        reads.remove(ofHeap);
        count();
    }

    private void count() {
        size = heaps.size() + reads.size();
    }

    /** Makes the next unlocked read in each other heap ask the space, so that it cannot appear to have happened earlier. */
    void expireReadsBut(@Nullable LocalHeap own) {
        for (UnlockedReads each : reads) {
            if (own == null || each != own.unlockedReads()) {
                each.expire();
            }
        }
    }

    /** Called when a thread polls shared objects, which may be in any heap. */
    void onPoll() {
        for (LocalHeap heap : heaps) {
            heap.waits().onPoll();
        }
    }

    int size() {
        return size;
    }

    /** @param endsSection see {@link HeldValues}; without a heap of its own, a release cannot end one inside a monitor */
    void releaseAllBut(@Nullable LocalHeap own, boolean endsSection) {
        if (size == 0 || isSerializing()) {
            return;
        }
        for (LocalHeap heap : heaps) {
            try {
                if (heap != own) {
                    heap.release(
                            List.of(),
                            endsSection && (own != null || heap.state().monitorsAnywhere() == 0));
                }
            } catch (HeapFailure e) {
                if (!heap.watcher().isOver()) {
                    throw e;
                }
            }
        }
    }

    void acquireAllBut(@Nullable LocalHeap own) {
        expireReadsBut(own);
        if (size == 0 || isSerializing()) {
            return;
        }
        for (LocalHeap heap : heaps) {
            try {
                if (heap != own) {
                    heap.acquire();
                }
            } catch (HeapFailure e) {
                if (!heap.watcher().isOver() && !heap.tryInvalidate()) {
                    throw e;
                }
            }
        }
    }

    /** A value's own serialization methods may synchronize, while the thread is in the middle of a heap's release or update. */
    private static boolean isSerializing() {
        return UnpublishedNodes.current() != null || SharedHeap.isReading();
    }
}
