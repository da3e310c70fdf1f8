package org.gridspace.worker.lease;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Prevents leased tasks from waiting behind a long-running task: it splits the long task's batch, and returns
 * prefetched tasks to the space. Checks only while tasks are waiting in a batch or have been prefetched. Thread-safe.
 */
public final class OverdueTaskMonitor {
    private static final Logger LOG = System.getLogger(OverdueTaskMonitor.class.getName());
    private static final long TICK_MILLIS = 25;

    private final TaskQueue taskQueue;
    private final ScheduledExecutorService timer;
    private final Runnable adjustTakes;
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /** @param adjustTakes withdraws the takes for which the queue has no capacity */
    public OverdueTaskMonitor(TaskQueue taskQueue, ScheduledExecutorService timer, Runnable adjustTakes) {
        this.taskQueue = taskQueue;
        this.timer = timer;
        this.adjustTakes = adjustTakes;
    }

    /** Schedules a check, because a task starts or is running. */
    public void wake() {
        if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
            try {
                timer.schedule(this::check, TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.log(Level.TRACE, "Check for overdue tasks skipped: the worker is shutting down");
            }
        }
    }

    private void check() {
        isCheckScheduled.set(false);
        try {
            stopPrefetchingIfStuck(); // first, or this worker would take the rest of its own batch again
            taskQueue.leasedTasks().forEach(task -> task.split(true));
            taskQueue.removeOverdue(System.nanoTime()).forEach(LeasedTask::release);
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "The check for overdue tasks failed and will be repeated", e);
        }
        if (taskQueue.size() > taskQueue.runLimit()
                || taskQueue.size() == taskQueue.runLimit() && taskQueue.isPrefetching()
                || taskQueue.leasedTasks().stream().anyMatch(LeasedTask::isBatch)) {
            wake();
        }
    }

    /** Leaves all further tasks to other workers if every slot is occupied by a slow task. */
    private void stopPrefetchingIfStuck() {
        long now = System.nanoTime() - taskQueue.distanceNanos();
        if (taskQueue.isPrefetching()
                && taskQueue.leasedTasks().stream()
                                .filter(task -> task.isSlow(now))
                                .count()
                        >= taskQueue.runLimit()) {
            List<LeasedTask> queued = taskQueue.stopPrefetching();
            adjustTakes.run();
            queued.forEach(LeasedTask::release);
        }
    }
}
