package org.gridspace.grid;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.gridspace.grid.map.ElementSlice;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the submitted batches of a {@code map} call and returns them in the order in which they finish. Confined to
 * one thread, except for {@link #cancel} and {@link #wake}.
 */
final class RunningBatches {
    private final Set<GridFuture<?>> futures = ConcurrentHashMap.newKeySet();
    private final Queue<Finished> finished = new ConcurrentLinkedQueue<>();
    private final Semaphore wakeUps = new Semaphore(0);
    private volatile boolean isCancelled;
    private long bytes;

    /**
     * A batch whose future is done.
     *
     * @param isCombined whether the batch has a reducer
     * @param reservedBytes the memory that was reserved for its elements and results
     */
    record Finished(
            ElementSlice slice,
            boolean isCombined,
            GridFuture<@Nullable Object> future,
            long reservedBytes,
            long submittedNanos,
            long finishedNanos) {
        long roundTripNanos() {
            return finishedNanos - submittedNanos;
        }

        /** Returns the ID of the worker that has answered. Never empty, because an empty ID marks a first attempt. */
        String worker() {
            return future.worker().filter(id -> !id.isEmpty()).orElse("unknown");
        }

        /** Returns the machine of the worker that has answered, or an empty string. */
        String machine() {
            return future instanceof TaskFuture<?> task ? task.machine() : "";
        }

        /** Returns the serialized size of the result, or 0 if it is unknown. */
        long resultBytes() {
            return future instanceof TaskFuture<?> task ? task.resultBytes() : 0;
        }

        /** See {@link TaskFuture#hasResult}. */
        boolean hasResult(ResultEntry.Kind kind) {
            return future instanceof TaskFuture<?> task && task.hasResult(kind);
        }

        /** See {@link TaskFuture#hasChangedState}. */
        boolean hasChangedState() {
            return future instanceof TaskFuture<?> task && task.hasChangedState();
        }

        /** See {@link TaskFuture#hasTaskThrown}. */
        boolean hasThrown() {
            return future instanceof TaskFuture<?> task && task.hasTaskThrown();
        }
    }

    void add(
            ElementSlice slice,
            boolean isCombined,
            GridFuture<@Nullable Object> future,
            long reservedBytes,
            long submittedNanos) {
        futures.add(future);
        bytes += reservedBytes;
        Runnable onDone = () -> {
            finished.add(new Finished(slice, isCombined, future, reservedBytes, submittedNanos, System.nanoTime()));
            wake();
        };
        if (future instanceof TaskFuture<?> task) {
            task.onDone(done -> onDone.run()); // needs no callback thread, which a closed grid does not have
        } else {
            future.whenComplete((value, failure) -> onDone.run());
        }
        if (isCancelled) {
            future.cancel(true);
        }
    }

    /** Returns the number of batches that have not been handed back. */
    int size() {
        return futures.size();
    }

    /** Returns the memory that is reserved for these batches. */
    long bytes() {
        return bytes;
    }

    /** Returns a finished batch, or null if there is none. */
    @Nullable
    Finished poll() {
        return forget(finished.poll());
    }

    /** Ends the current or the next call of {@link #await}. */
    void wake() {
        if (wakeUps.availablePermits() == 0) {
            wakeUps.release();
        }
    }

    /**
     * Waits until a batch may have finished, or the time runs out. A fork-join pool adds a thread meanwhile.
     *
     * @throws CancellationException if the thread is interrupted; its interrupt status is preserved
     */
    void await(long nanos) {
        var wait = new Wait(nanos);
        try {
            try {
                ForkJoinPool.managedBlock(wait);
            } catch (RejectedExecutionException e) {
                wait.block(); // the pool is at its thread limit; wait anyway
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for a mapping; its tasks were cancelled");
        }
    }

    private @Nullable Finished forget(@Nullable Finished batch) {
        if (batch != null) {
            futures.remove(batch.future);
            bytes -= batch.reservedBytes;
        }
        return batch;
    }

    /** Cancels all batches, including those that are added later. */
    void cancel() {
        isCancelled = true;
        futures.forEach(future -> future.cancel(true));
    }

    boolean isCancelled() {
        return isCancelled;
    }

    private final class Wait implements ForkJoinPool.ManagedBlocker {
        private final long nanos;

        Wait(long nanos) {
            this.nanos = nanos;
        }

        @Override
        public boolean block() throws InterruptedException {
            var unused = wakeUps.tryAcquire(nanos, TimeUnit.NANOSECONDS);
            return true;
        }

        @Override
        public boolean isReleasable() {
            return false;
        }
    }
}
