package org.gridspace.worker.lease;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gridspace.client.ScopedSession;

/** Tracks whether a task has asked for a session with the space, and lets another thread end that session. Thread-safe. */
final class TaskScope {
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean wasRequested;

    /**
     * Opens the task's session. If the scope has ended meanwhile, the session ends at once.
     *
     * @param onOutage runs if the result is cancelled, because the space has not answered in time
     */
    CompletableFuture<ScopedSession> open(Supplier<CompletableFuture<ScopedSession>> opener, Runnable onOutage) {
        wasRequested = true;
        CompletableFuture<ScopedSession> opened = opener.get()
                .thenApply(session -> {
                    ended.thenRun(session::end);
                    return session;
                })
                .copy();
        opened.whenComplete((session, failure) -> {
            if (opened.isCancelled()) {
                onOutage.run();
            }
        });
        return opened;
    }

    boolean wasRequested() {
        return wasRequested;
    }

    /** Ends the waiting requests of the task's session, and refuses further ones. Does not block. */
    void end() {
        ended.complete(true);
    }
}
