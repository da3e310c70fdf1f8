package org.gridspace.worker.slot;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.worker.lease.LeasedTask;
import org.jspecify.annotations.Nullable;

/**
 * Warns in a job's output that the job may be stuck. This happens when this worker is full of blocked tasks and no
 * worker takes the job's next task, which the blocked tasks may be waiting for. Confined to one thread.
 */
final class StarvationDetector {
    /** The time for which the same task must stay at the head of the queue before the warning is written. */
    static final long WARNING_DELAY_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final Map<UUID, QueueState> jobs = new HashMap<>();

    /**
     * The observed state of a job's queue.
     *
     * @param before the task that was at the head of the queue a few seconds ago, or empty if there was none
     * @param now the result of the latest query for the head of the queue
     * @param isWarned whether the warning has been written
     */
    private record QueueState(long askedAtNanos, String before, CompletableFuture<String> now, boolean isWarned) {
        /**
         * Returns whether the warning was written recently. This suppresses repeated warnings for tasks that block
         * repeatedly.
         */
        boolean isFresh(long nowNanos) {
            return isWarned && nowNanos - askedAtNanos < QUIET_NANOS;
        }
    }

    /**
     * Checks for starvation. Called periodically while tasks are blocked.
     *
     * @param stuck the running tasks if all of them are blocked and no other task fits, otherwise empty
     */
    void check(List<LeasedTask> stuck, long now) {
        Set<UUID> there = new HashSet<>();
        for (LeasedTask task : stuck) {
            UUID job = task.entry().job;
            if (job != null && there.add(job)) {
                jobs.compute(job, (id, last) -> check(task, last, stuck.size(), now));
            }
        }
        jobs.entrySet()
                .removeIf(
                        job -> !there.contains(job.getKey()) && !job.getValue().isFresh(now));
    }

    private static QueueState check(LeasedTask task, @Nullable QueueState last, int size, long now) {
        if (last == null) {
            return new QueueState(now, "", next(task), false);
        }
        if (last.isWarned || !last.now.isDone()) {
            return last;
        }
        String found = last.now.join();
        if (!found.isEmpty() && found.equals(last.before)) {
            task.remark(warningText(size, found));
            return new QueueState(now, found, last.now, true);
        }
        return now - last.askedAtNanos < WARNING_DELAY_NANOS ? last : new QueueState(now, found, next(task), false);
    }

    private static String warningText(int size, String next) {
        return "gridspace: all " + size + " tasks that fit on this worker are blocked, and no worker is taking " + next
                + " of this job, which they may be waiting for. Reduce the number of tasks that block at the"
                + " same time, start another worker, or give this worker more memory (--memory)";
    }

    /** Returns the display name of the oldest queued task, or an empty string if there is none or the query fails. */
    private static CompletableFuture<String> next(LeasedTask task) {
        return task.nextInQueue()
                .handle((found, failure) ->
                        failure == null ? found.map(StarvationDetector::name).orElse("") : "");
    }

    private static String name(QueuedTaskEntry next) {
        return next.subtask == null ? "task " + next.number : "subtask " + next.subtask;
    }
}
