package org.gridspace.grid.outcome;

import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.travel.value.MutationDetector;
import org.jspecify.annotations.Nullable;

/**
 * Tells a program that ignores its futures when a task's effects are missing for a reason that no thread would have met.
 * Thread-safe.
 */
final class UnnoticedFailures {
    private final AtomicReference<@Nullable TaskFuture<?>> first = new AtomicReference<>();
    private volatile boolean hasSeenOne;
    private final Runnable onSeen = () -> hasSeenOne = true;

    void onSent(TaskFuture<?> task) {
        task.onFailureSeen(onSeen);
    }

    /** Mappings and consumers report the failures of their tasks themselves. */
    void onEnded(TaskFuture<?> task, boolean usesSharedState) {
        Throwable failure = task.failure();
        if (failure == null || task.isCancelled() || task.attempt() != null || task.handlerAttempt() != null) {
            return;
        }
        boolean hasLostChange = failure.getClass() == IllegalStateException.class
                && String.valueOf(failure.getMessage()).startsWith(MutationDetector.CHANGES);
        boolean isGridsFailure = !task.hasTaskThrown() || failure instanceof TaskFailed; // a refused rerun throws
        if (hasLostChange || usesSharedState && isGridsFailure) {
            first.compareAndSet(null, task);
        }
    }

    /** Throws {@link TaskFailed} if there was such a failure, and the program has seen no failure of the job. */
    void requireNone(String job) {
        TaskFuture<?> task = first.get();
        if (task != null && !hasSeenOne && !task.hasStage()) {
            throw new TaskFailed(
                    "task " + task.task() + " of job " + job
                            + " has failed, so its effects are missing, and the program has not"
                            + " asked for its outcome: " + task.failure(),
                    task.failure());
        }
    }
}
