package org.gridspace.worker.slot;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.gridspace.worker.lease.LeasedTask;
import org.gridspace.worker.lease.TaskQueue;
import org.gridspace.worker.sandbox.TaskRunner;

/**
 * Finds the running tasks that are blocked on other tasks, and lets additional tasks run while they are. Checks only
 * while some task has a blocking request outstanding or uses shared objects. Thread-safe.
 */
public final class BlockedTaskMonitor {
    private static final Logger LOG = System.getLogger(BlockedTaskMonitor.class.getName());
    private static final long TICK_MILLIS = 50;

    private final TaskQueue taskQueue;
    private final StarvationDetector starvationDetector;
    private final ScheduledExecutorService timer;
    private final Runnable onCapacity;
    private final Map<LeasedTask, BlockedTaskDetector> running = new ConcurrentHashMap<>();
    private final AtomicBoolean isCheckScheduled = new AtomicBoolean();

    /**
     * Creates a monitor.
     *
     * @param timer runs the checks
     * @param onCapacity called when there is capacity for one more task
     */
    public BlockedTaskMonitor(TaskQueue taskQueue, ScheduledExecutorService timer, Runnable onCapacity) {
        this.taskQueue = taskQueue;
        this.starvationDetector = new StarvationDetector();
        this.timer = timer;
        this.onCapacity = onCapacity;
    }

    /** Starts monitoring a task that is about to run in the given runner, until {@link #ends} is called. */
    BlockedTaskDetector begins(LeasedTask task, TaskRunner in) {
        var blockDetector =
                new BlockedTaskDetector(in::processorNanos, in::isComputing, this::wake, () -> answered(task));
        running.put(task, blockDetector);
        task.timer().setStallCheck(blockDetector.stall()::isStalled);
        return blockDetector;
    }

    private void answered(LeasedTask task) {
        BlockedTaskDetector blockDetector = running.get(task);
        if (blockDetector == null || !blockDetector.polling().isPolling()) {
            taskQueue.markUnblocked(task);
        }
    }

    /** Stops monitoring a task. */
    void ends(LeasedTask task) {
        running.remove(task);
    }

    private void wake() {
        if (!isCheckScheduled.get() && isCheckScheduled.compareAndSet(false, true)) {
            try {
                timer.schedule(this::checkAll, TICK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (RejectedExecutionException e) {
                LOG.log(Level.TRACE, "Check for blocked tasks skipped: the worker is shutting down");
            }
        }
    }

    private void checkAll() {
        isCheckScheduled.set(false); // reset first, so that later requests schedule another check
        try {
            long now = System.nanoTime();
            running.forEach((task, blockDetector) -> checkTask(task, blockDetector, now));
            starvationDetector.check(busy() == 0 ? taskQueue.stuck() : List.of(), now); // busy pollers may be computing
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "The check for blocked tasks failed and will be repeated", e);
        }
        if (running.values().stream()
                .anyMatch(each -> each.hasBlockingRequest() || each.polling().isSharing())) {
            wake();
        }
    }

    private int busy() {
        return (int) running.values().stream()
                .filter(each -> each.polling().isBusy())
                .count();
    }

    private void checkTask(LeasedTask task, BlockedTaskDetector blockDetector, long now) {
        long answers = blockDetector.answers();
        boolean waits = blockDetector.check(now);
        blockDetector.stall().check(waits, now);
        boolean polls = blockDetector.polling().check(now, busy());
        if (!waits && !polls) {
            taskQueue.markUnblocked(task);
        } else if (taskQueue.markBlocked(task)) {
            if (!polls && blockDetector.answers() != answers) { // it resumed before it was marked as blocked
                taskQueue.markUnblocked(task);
            } else {
                onCapacity.run();
            }
        }
    }
}
