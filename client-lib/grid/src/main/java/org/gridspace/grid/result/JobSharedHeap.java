package org.gridspace.grid.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.gridspace.client.HeapCalls;
import org.gridspace.client.SpaceClient;
import org.gridspace.code.PackedTask;
import org.gridspace.code.SharedValues;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.task.heap.HeapFailure;
import org.gridspace.task.heap.MemoryOrder;
import org.gridspace.task.heap.ReferencedSharedObjects;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.vocabulary.heap.HeapId;
import org.jspecify.annotations.Nullable;

/**
 * Manages the heap of shared objects that a job's tasks share with each other and with the master. Submitting a task
 * publishes the program's changes, and receiving a result fetches the changes of other processes. A job without shared
 * objects never creates a heap. Thread-safe.
 */
public final class JobSharedHeap {
    private final UUID job;
    private final long leaseMillis;
    private final Function<TaskFuture<?>, SharedValues> codecs;

    @GuardedBy("this")
    private SpaceClient client;

    @GuardedBy("this")
    private @Nullable SharedValues values;

    @GuardedBy("this")
    private @Nullable SharedHeap heap;

    @GuardedBy("this")
    private boolean closed;

    /** Why the program's shared objects lack their final state, or null if they do not. */
    private volatile @Nullable String missingState;

    private volatile @Nullable String lostChange;

    @GuardedBy("this")
    private final List<SharedHeap> withoutWaits = new ArrayList<>();

    @GuardedBy("this")
    private long caughtUpNanos = System.nanoTime();

    /** Serializes a task. */
    @FunctionalInterface
    public interface TaskPacker {
        PackedTask pack(@Nullable SharedValues shared);
    }

    /**
     * Creates the manager without opening a heap.
     *
     * @param codecs creates the codec for shared values, given the first task that needs it
     */
    public JobSharedHeap(UUID job, SpaceClient client, long leaseMillis, Function<TaskFuture<?>, SharedValues> codecs) {
        this.job = job;
        this.client = client;
        this.leaseMillis = leaseMillis;
        this.codecs = codecs;
    }

    private synchronized SharedHeap heap(TaskFuture<?> task) {
        SharedHeap current = heap;
        if (current == null) {
            SharedValues made = codecs.apply(task);
            current = SharedHeap.open(HeapId.of(job), HeapCalls.of(client, made), client.identity(), leaseMillis);
            values = made;
            heap = current;
        }
        return current;
    }

    private synchronized @Nullable SharedValues values() {
        return values;
    }

    private synchronized @Nullable SharedHeap heapIfOpen() {
        return closed ? null : heap;
    }

    /** Returns whether the job has shared objects in its space. */
    public boolean isInUse() {
        SharedHeap opened = heapIfOpen();
        return opened != null && opened.isInUse();
    }

    /** Switches to another space. Requires that the heap is not {@linkplain #isInUse in use}. */
    public synchronized void moveTo(SpaceClient successor) {
        client = successor;
        if (heap != null) {
            heap.forget();
            heap = null;
        }
    }

    /**
     * Serializes a task. When this method returns, the space has the shared objects that the task references.
     *
     * @param mentions collects the referenced shared objects; null if this process has none
     */
    public PackedTask pack(TaskFuture<?> task, @Nullable ReferencedSharedObjects mentions, TaskPacker packing) {
        if (mentions == null) {
            return packing.pack(null);
        }
        SharedHeap opened = heap(task);
        SharedValues shared = values();
        return mentions.writing(() -> opened.send(() -> packing.pack(shared)));
    }

    /** Ensures that the job's heap exists in the space, since tasks cannot create it. */
    public void ensureCreated(TaskFuture<?> task) {
        SharedHeap opened = heap(task);
        if (!opened.isInUse()) {
            opened.acquire();
        }
    }

    /**
     * Fetches the changes to shared objects before a result is delivered, unless they were fetched after the result
     * arrived.
     *
     * @return false if the space no longer has the heap
     * @throws HeapFailure if the changes cannot be fetched
     */
    public boolean catchUp(long arrivedNanos) {
        SharedHeap opened = heapIfOpen();
        boolean usesOwnHeap = opened != null && opened.isInUse();
        if (opened != null && usesOwnHeap && opened.isOver()) {
            return false;
        } else if (!usesOwnHeap && !MemoryOrder.isNeeded()) {
            return true;
        }
        synchronized (this) {
            if (caughtUpNanos - arrivedNanos > 0) {
                return true;
            }
        }
        long now = System.nanoTime();
        try {
            if (opened != null && usesOwnHeap) {
                opened.acquireAll();
            } else {
                MemoryOrder.acquire();
            }
        } catch (HeapFailure e) {
            if (e.reason() != HeapFailure.Reason.UNREACHABLE && opened != null && opened.isOver()) {
                return false;
            }
            throw e;
        }
        synchronized (this) {
            caughtUpNanos = now;
        }
        return true;
    }

    /** Makes this program's waits throw until the job ends, in the job's heap and in those of the given objects. */
    public synchronized void endWaits(String why, @Nullable ReferencedSharedObjects objects) {
        if (closed) {
            return;
        }
        List<SharedHeap> heaps = new ArrayList<>(objects == null ? List.of() : SharedHeap.of(objects));
        if (heap != null) {
            heaps.add(heap);
        }
        heaps.forEach(each -> each.setLostPartner(why));
        withoutWaits.addAll(heaps);
    }

    /**
     * Closes the heap when the job has finished. The program's shared objects become local objects with their final
     * state.
     */
    public CompletableFuture<Void> close(Executor background) {
        SharedHeap opened;
        synchronized (this) {
            opened = heapIfOpen();
            closed = true;
            withoutWaits.forEach(each -> each.setLostPartner(null));
        }
        boolean hasState = opened != null && opened.isInUse();
        missingState = hasState ? "the space has not answered" : null;
        return opened == null
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.runAsync(() -> finish(opened, hasState), background);
    }

    private void finish(SharedHeap opened, boolean hasState) {
        try {
            try {
                opened.checkValues(change -> lostChange = change);
            } finally {
                opened.finish();
            }
            missingState = null;
        } catch (HeapFailure | IllegalArgumentException e) {
            missingState = hasState ? e.getMessage() : null;
        }
    }

    /**
     * Checks that {@link #close} has fetched the final state of the shared objects.
     *
     * @throws GridUnavailable if it has not, or if a change of this program is missing from that state
     */
    public void requireFinalState(String jobName, boolean allowsLocalChanges) {
        if (lostChange != null && !allowsLocalChanges) {
            throw new GridUnavailable("job " + jobName + " has lost a change: this program " + lostChange);
        }
        String why = missingState;
        if (why != null) {
            throw new GridUnavailable("job " + jobName + " has ended without the final state of its shared objects: "
                    + why + ". Their fields may be outdated or missing, so do not use them, and run the job again");
        }
    }
}
