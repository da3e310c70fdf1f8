package org.gridspace.admin.grid;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Runs an action in the background unless it is still running, so that a hanging peer costs one thread. Thread-safe. */
final class SingleFlight {
    private final Executor threads;
    private CompletableFuture<?> running = CompletableFuture.completedFuture(null); // guarded by this, as is the next
    private long startedNanos;

    SingleFlight(Executor threads) {
        this.threads = threads;
    }

    /** Starts the action, or returns the run that has not ended yet. */
    synchronized CompletableFuture<?> start(Runnable action) {
        if (running.isDone()) {
            startedNanos = System.nanoTime();
            running = CompletableFuture.runAsync(action, threads);
        }
        return running;
    }

    /** Returns how long the present run has lasted, or 0 if there is none. */
    synchronized long runningMillis() {
        return running.isDone() ? 0 : TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startedNanos);
    }
}
