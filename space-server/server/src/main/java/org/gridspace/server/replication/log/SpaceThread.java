package org.gridspace.server.replication.log;

import java.io.IOException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Hands tasks from other threads to the thread of a space. Thread-safe. */
public final class SpaceThread {
    private final UUID space;
    private final Executor thread;
    private final Consumer<Throwable> onFailure;

    /** A task that may throw an {@code IOException}. */
    @FunctionalInterface
    public interface Task {
        void run() throws IOException;
    }

    /** @param onFailure receives, on the space's thread, what a task of {@link #execute} has thrown */
    SpaceThread(UUID space, Executor thread, Consumer<Throwable> onFailure) {
        this.space = space;
        this.thread = thread;
        this.onFailure = onFailure;
    }

    /** Runs a task on the space's thread, or {@code orElse} if that has stopped. */
    @SuppressWarnings("checkstyle:IllegalCatch") // the event loop must survive errors
    void execute(Runnable task, Runnable orElse) {
        try {
            thread.execute(() -> {
                try {
                    task.run();
                } catch (RuntimeException | Error e) {
                    onFailure.accept(e);
                }
            });
        } catch (RejectedExecutionException e) {
            orElse.run();
        }
    }

    /** Runs a task on the space's thread and waits for it. Must not be called on that thread. */
    void runAndWait(Task task) throws IOException {
        var done = new CompletableFuture<Void>();
        execute(
                () -> {
                    try {
                        task.run();
                        done.complete(null);
                    } catch (IOException | RuntimeException e) {
                        done.completeExceptionally(e);
                    }
                },
                () -> done.completeExceptionally(new IOException("the space has stopped")));
        await(done);
    }

    /** Lets a thread of Ratis wait for the space, and reports every failure as an {@link IOException}. */
    void await(CompletableFuture<Void> done) throws IOException {
        try {
            done.get(1, TimeUnit.HOURS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException io) {
                throw io;
            }
            throw new IOException("space " + space + " failed", e.getCause());
        } catch (TimeoutException e) {
            throw new IOException("space " + space + " was not started or is not responding", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for space " + space, e);
        }
    }
}
