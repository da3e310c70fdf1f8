package org.gridspace.discovery;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Runs tasks after a delay with the JDK's one timer thread, so that an idle member needs no timers of its own. */
final class DelayedTasks {
    private DelayedTasks() {}

    /** Shortens a delay by up to an eighth, so that members that have started together drift apart. */
    static long jittered(long millis) {
        return millis - ThreadLocalRandom.current().nextLong(millis / 8 + 1);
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
