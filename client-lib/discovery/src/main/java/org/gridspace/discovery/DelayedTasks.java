package org.gridspace.discovery;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.Backoff;

/** Runs tasks after a delay with the JDK's one timer thread, so that an idle member needs no timers of its own. */
final class DelayedTasks {
    /**
     * Runs the periodic work of all members in this process. With a pool for each member, the timer would have to start
     * a thread for every task, and would fall behind until registrations expire. Callers must bound their own tasks.
     */
    static final Executor SHARED_THREADS = TrackerClient.onDemandThreads("gridspace-discovery");

    private DelayedTasks() {}

    /** Shortens a delay by up to an eighth, so that members that have started together drift apart. */
    static long jittered(long millis) {
        return Backoff.jittered(millis, 8, ThreadLocalRandom.current());
    }

    /**
     * Passes a task to an executor after the delay, unless the result has been cancelled. The executor must not block;
     * if it rejects a delayed task, the task is dropped.
     */
    static Future<?> schedule(Runnable task, long millis, Executor executor) {
        return CompletableFuture.runAsync(
                task,
                millis <= 0 ? executor : CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, executor));
    }
}
