package org.gridspace.task.heap;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.vocabulary.heap.HeapGcAction;
import org.gridspace.vocabulary.heap.HeapGcAction.Pinning;
import org.gridspace.vocabulary.heap.HeapNews;
import org.gridspace.vocabulary.heap.HeapRound;
import org.gridspace.vocabulary.heap.HeapStep;
import org.jspecify.annotations.Nullable;

/**
 * Reports to the space which shared objects and arrays (nodes) this process still references, so that the space can
 * garbage collect unreferenced nodes. See {@code docs/internals/garbage-collection.md} for the design. Thread-safe.
 */
final class GcRootReporter {
    /** Maximum number of nodes reported in one step. */
    private static final int MAX_NODES_PER_STEP = 8_192;

    /**
     * The time for which a thread waits for a collection to free memory. The next constant is the minimum polling
     * interval.
     */
    private static final long GC_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

    private static final long MIN_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** The polling interval is the time waited so far divided by this number. */
    private static final int POLL_BACKOFF_DIVISOR = 10;

    /**
     * Maximum number of collections requested for a step that does not fit into the heap. Nodes that processes release
     * during one collection may not be removed until the next.
     */
    private static final int MAX_COLLECTIONS = 2;

    private final long holder = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    private final LocalHeap heap;
    private final NodeTable nodeTable; // guarded by the heap lock

    /** Nodes that are being sent to the space and have no corresponding local object. */
    private final Set<Long> temporaryRoots = ConcurrentHashMap.newKeySet();

    private volatile @Nullable HeapRound pendingRound;
    private volatile long answered;

    GcRootReporter(LocalHeap heap, NodeTable nodeTable) {
        this.heap = heap;
        this.nodeTable = nodeTable;
    }

    /** Performs a step under this process's holder ID. If the heap is full, requests garbage collection and retries. */
    HeapNews perform(HeapStep step) {
        for (int collections = 0; ; collections++) {
            try {
                HeapNews news = heap.port().step(step.of(holder));
                if (news.round() != null) {
                    onCollectionRound(news.round());
                }
                return news;
            } catch (HeapFailure e) {
                boolean isFull =
                        e.reason() == HeapFailure.Reason.FULL && !step.changes().isEmpty();
                if (!isFull || collections == MAX_COLLECTIONS || !awaitFullCollection()) {
                    throw e;
                }
            }
        }
    }

    private void onCollectionRound(HeapRound round) {
        if (round.asked() > answered) {
            pendingRound = round;
        }
        heap.watcher().listen();
    }

    /** Returns whether a collection is waiting for this process to call {@link #reportRoots}. */
    boolean isReportRequested() {
        HeapRound round = pendingRound;
        return round != null && round.asked() > answered;
    }

    /**
     * Reports the nodes that the program references, if a collection has requested them. Does not wait for threads that
     * are publishing changes.
     */
    synchronized void reportRoots() {
        HeapRound round = pendingRound;
        if (round != null && round.asked() > answered) {
            reportRoots(round);
            answered = round.asked();
        }
    }

    private void reportRoots(HeapRound round) {
        heap.refresher().refreshReferences();
        LocalGcTrigger.INSTANCE.collect(round.isThorough(), count());

        List<Long> localNodes = localNodes();
        int from = 0;
        do {
            int to = Math.min(localNodes.size(), from + MAX_NODES_PER_STEP);
            send(new HeapGcAction.Has(round.asked(), localNodes.subList(from, to), to == localNodes.size()));
            from = to;
        } while (from < localNodes.size());
    }

    private int count() {
        heap.lock().lock();
        try {
            return nodeTable.size();
        } finally {
            heap.lock().unlock();
        }
    }

    private List<Long> localNodes() {
        List<Long> localNodes = new ArrayList<>(temporaryRoots);
        heap.lock().lock();
        try {
            nodeTable.all().forEach(node -> localNodes.add(node.number));
        } finally {
            heap.lock().unlock();
        }
        return localNodes;
    }

    /**
     * Returns the numbers of nodes that must be kept although the program does not reference them. A caller that adds a
     * number must also remove it.
     */
    Set<Long> temporaryRoots() {
        return temporaryRoots;
    }

    /**
     * Pins or unpins nodes that are referenced by serialized data outside the heap. Must be called without the heap
     * lock.
     */
    void pin(Pinning how, List<ObjectNode> nodes) {
        List<ObjectNode> unpinned =
                nodes.stream().filter(node -> !node.isPermanent()).toList();
        for (int from = 0; from < unpinned.size(); from += MAX_NODES_PER_STEP) {
            send(new HeapGcAction.Pin(
                    how,
                    unpinned.subList(from, Math.min(unpinned.size(), from + MAX_NODES_PER_STEP)).stream()
                            .map(node -> node.number)
                            .toList()));
        }
        if (how == Pinning.FOR_GOOD) {
            unpinned.forEach(node -> node.isPinned = true);
        }
    }

    private HeapNews send(HeapStep.Wait what) {
        return heap.perform(
                new HeapStep(heap.id(), 0, heap.epoch(), List.of(), List.of(), List.of(), List.of(), what, List.of()));
    }

    /**
     * Requests a full garbage collection, waits for it, and returns whether it completed. The wait is not
     * interruptible.
     */
    boolean awaitFullCollection() {
        long start = System.nanoTime();
        var collect = new HeapGcAction.Collect(send(new HeapStep.Nothing()).epoch());
        boolean interrupted = false;
        try {
            while (System.nanoTime() - start < GC_TIMEOUT_NANOS) {
                HeapRound round = send(collect).round();
                if (round == null || round.lastThorough() > collect.after()) {
                    return round != null;
                }
                LockSupport.parkNanos(
                        this, Math.max(MIN_POLL_NANOS, (System.nanoTime() - start) / POLL_BACKOFF_DIVISOR));
                interrupted |= Thread.interrupted();
                reportRoots(); // the watcher thread may be waiting for this thread
            }
            return false;
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
