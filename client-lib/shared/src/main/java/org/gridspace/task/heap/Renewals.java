package org.gridspace.task.heap;

import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Looks after the leases of all heaps that this process uses, with one thread while there are any. Thread-safe. */
final class Renewals {
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private Renewals() {}

    private static ScheduledThreadPoolExecutor timer() {
        var timer = new ScheduledThreadPoolExecutor(1, look -> {
            var thread = new Thread(look, "gridspace-leases");
            thread.setDaemon(true);
            return thread;
        });
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    /** Does it again and again, until that is cancelled. */
    static Future<?> every(long millis, Runnable look) {
        return TIMER.scheduleWithFixedDelay(
                () -> {
                    try {
                        look.run();
                    } catch (HeapFailure e) {
                        return; // the next look may find the space, and who uses the heap is told
                    }
                },
                millis,
                millis,
                TimeUnit.MILLISECONDS);
    }
}
