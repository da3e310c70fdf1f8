package org.gridspace.task.heap;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;

/**
 * Schedules the lease renewals of all heaps of shared objects that this process uses. Its single thread runs only while
 * renewals are scheduled. Thread-safe.
 */
final class HeapLeaseTimer {
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private HeapLeaseTimer() {}

    private static ScheduledThreadPoolExecutor timer() {
        var timer = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("gridspace-leases"));
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    /** Runs an action periodically until the returned future is cancelled. */
    static Future<?> every(long millis, Runnable task) {
        return TIMER.scheduleWithFixedDelay(
                () -> {
                    try {
                        task.run();
                    } catch (HeapFailure e) {
                        return; // retried next time; users of the heap get their own error
                    }
                },
                millis,
                millis,
                TimeUnit.MILLISECONDS);
    }
}
