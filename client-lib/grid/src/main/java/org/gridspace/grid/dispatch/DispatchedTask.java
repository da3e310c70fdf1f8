package org.gridspace.grid.dispatch;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskResultEntry;
import org.jspecify.annotations.Nullable;

/** The interface through which the task dispatcher accesses a submitted task. Thread-safe. */
public interface DispatchedTask {
    /** Returns the task's number within its job. */
    int number();

    /** Returns how messages refer to the task, such as "task 6" or "element 39". Runs none of the program's code. */
    default String label() {
        return "task " + number();
    }

    /** Returns the oldest Java feature version on which the task runs. */
    int java();

    /** Creates the entry for a new attempt; see the fields of {@link QueuedTaskEntry} for the parameters. */
    QueuedTaskEntry newAttempt(String queue, String avoids);

    /** Returns the task's entry without the fields of an attempt, or null if the task must not be part of a batch. */
    @Nullable
    QueuedTaskEntry batchableEntry();

    /** Creates the entry for a new attempt of a batch that starts with this task and holds the given tasks. */
    QueuedTaskEntry newBatchAttempt(String queue, List<byte[]> tasks);

    /** Makes {@link #batchableEntry} return null from now on. */
    void avoidBatches();

    /** Sets {@link QueuedTaskEntry#runsAlone} in all further attempts, and {@linkplain #avoidBatches avoids batches}. */
    void runAlone();

    /** Records that the task must be stopped if the split of a batch shows that it is running. */
    void requestStop();

    /** Returns whether {@link #requestStop} has been called. */
    boolean isStopRequested();

    /** Returns whether the task may run again after it has succeeded, which is true if it uses no shared objects. */
    boolean isRepeatable();

    /** Returns whether two attempts may run at the same time. */
    default boolean mayOverlap() {
        return isRepeatable();
    }

    /** Returns whether only a trusted worker may run the task, even if the job allows others. */
    default boolean needsTrustedWorker() {
        return false;
    }

    /** Returns the most times that the task may be retried, even if the job allows more. */
    default int maxRetries() {
        return Integer.MAX_VALUE;
    }

    /** Returns the ID of the worker on which an earlier batch with the task's elements has failed, or an empty string. */
    default String failedAt() {
        return "";
    }

    /** Returns whether the task's future is done, for example because it was cancelled. */
    boolean isDone();

    /** Returns whether the task's future has been cancelled. */
    default boolean isCancelled() {
        return false;
    }

    /** Adds a human-readable line to the task's history. */
    void addHistory(String line);

    /** Records that the only result that this run of the task needs has arrived, and will be read. Does not block. */
    void onArrival(TaskResultEntry result);

    /**
     * Deserializes a worker's result. May block. The future never completes exceptionally.
     *
     * @param isTrusted see {@link DispatchContext#isTrusted}
     * @param arrivedNanos the time at which the result arrived, from {@link System#nanoTime}
     */
    CompletableFuture<ResultVote> read(TaskResultEntry result, boolean isTrusted, long arrivedNanos);

    /** Completes the task with the outcome on which the given votes agree. */
    void end(List<ResultVote> agreeing);

    /** Fails the task without a result, either with a {@code GridException} or because the space rejected it. */
    void fail(Throwable why);

    /** Ends a task that was withdrawn before it had a result. */
    void withdrawn();

    /** Returns whether the task is a batch of a mapping, whose time of submission the program has not chosen. */
    default boolean isOfMapping() {
        return false;
    }
}
