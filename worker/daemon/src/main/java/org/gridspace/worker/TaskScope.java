package org.gridspace.worker;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.gridspace.client.ScopedSession;

/** Tracks whether a task has asked for a session with the space, and lets another thread end that session. Thread-safe. */
final class TaskScope {
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private volatile boolean wasRequested;

    /** Opens the task's session. If the scope has ended meanwhile, the session ends at once. */
    CompletableFuture<ScopedSession> open(Supplier<CompletableFuture<ScopedSession>> opener) {
        wasRequested = true;
        return opener.get().thenApply(session -> {
            ended.thenRun(session::end);
            return session;
        });
    }

    boolean wasRequested() {
        return wasRequested;
    }

    /** Ends the waiting requests of the task's session, and refuses further ones. Does not block. */
    void end() {
        ended.complete(true);
    }
}
