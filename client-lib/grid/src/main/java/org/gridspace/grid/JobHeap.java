package org.gridspace.grid;

import java.util.Set;
import java.util.UUID;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.SpaceClient;
import org.gridspace.code.PackedTask;
import org.gridspace.code.SharedValues;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.Mentions;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.vocabulary.heap.HeapId;
import org.jspecify.annotations.Nullable;

/**
 * What a job's tasks share with each other and with their master. Submitting a task gives up what the program has changed, and its result brings what others have changed. A job without shared
 * objects has nothing of it. Thread-safe.
 */
final class JobHeap {
    private static final System.Logger LOG = System.getLogger(JobHeap.class.getName());

    private final UUID job;
    private final SpaceClient client;
    private final long leaseMillis;
    private final Set<String> ownClasses;
    private @Nullable SharedValues values; // guarded by this, as all below
    private @Nullable SharedHeap heap;
    private boolean isOver;
    private long caughtUpNanos = System.nanoTime();

    /** Packs a task. */
    @FunctionalInterface
    interface Packing {
        PackedTask pack(@Nullable SharedValues shared);
    }

    /** @param ownClasses binary names of the job's classes; grows */
    JobHeap(UUID job, SpaceClient client, long leaseMillis, Set<String> ownClasses) {
        this.job = job;
        this.client = client;
        this.leaseMillis = leaseMillis;
        this.ownClasses = ownClasses;
    }

    private synchronized SharedHeap heap(TaskFuture<?> task) {
        SharedHeap its = heap;
        if (its == null) {
            SharedValues made = SharedValues.ofJob(ownClasses, task.loader(), task.program());
            its = SharedHeap.open(HeapId.of(job), HeapCalls.of(client, made), leaseMillis);
            values = made;
            heap = its;
        }
        return its;
    }

    private synchronized @Nullable SharedValues values() {
        return values;
    }

    private synchronized @Nullable SharedHeap used() {
        return isOver ? null : heap;
    }

    /**
     * Packs a task. The space has what that holds of shared objects when this returns.
     *
     * @param mentions gets those objects; null if this process has none
     */
    PackedTask pack(TaskFuture<?> task, @Nullable Mentions mentions, Packing packing) {
        if (mentions == null) {
            return packing.pack(null);
        }
        SharedHeap its = heap(task);
        SharedValues shared = values();
        while (true) {
            int before = shared == null ? 0 : shared.classCount();
            PackedTask packed = mentions.writing(() -> its.send(() -> packing.pack(shared)));
            if (shared == null || shared.classCount() == before) {
                return packed;
            }
        }
    }

    /** Sees to it that the job has a heap, as its tasks can't make one. */
    void begin(TaskFuture<?> task) {
        SharedHeap its = heap(task);
        if (!its.isInUse()) {
            its.acquire();
        }
    }

    /** A result that came at that time is about to be handed over: with it comes whatever its task had changed. */
    void catchUp(long arrivedNanos) {
        SharedHeap its = used();
        if (its == null || !its.isInUse() || its.isOver()) {
            return;
        }
        synchronized (this) {
            if (caughtUpNanos - arrivedNanos > 0) {
                return;
            }
        }
        long now = System.nanoTime();
        try {
            its.acquire();
        } catch (HeapFailure e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "a result comes without what its task has changed: {0}",
                    e.getMessage());
        }
        synchronized (this) {
            caughtUpNanos = now;
        }
    }

    /** The job is over: what the program has of its objects is the program's own, as it was at last. */
    void end() {
        SharedHeap its;
        synchronized (this) {
            its = used();
            isOver = true;
        }
        if (its != null) {
            try {
                its.finish();
            } catch (HeapFailure e) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the last state of a job''s shared objects isn''t here: {0}",
                        e.getMessage());
            }
        }
    }
}
