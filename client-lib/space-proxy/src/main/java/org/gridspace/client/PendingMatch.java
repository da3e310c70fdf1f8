package org.gridspace.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.gridspace.annotation.Internal;

/**
 * A read or take that may still be waiting for a matching entry. Thread-safe.
 *
 * @param <T> the result type
 */
@Internal
public final class PendingMatch<T> {
    private final CompletableFuture<Optional<T>> future;
    final WaitingCall<?> call;

    PendingMatch(CompletableFuture<Optional<T>> future, WaitingCall<?> call) {
        this.future = future;
        this.call = call;
    }

    /**
     * Returns the future result, which is empty if nothing matched in time or the request was withdrawn. It is
     * completed on the thread that reads replies, so dependent stages must not block.
     *
     * <p>To stop waiting, use {@link #withdraw}, which never loses an entry. If the future is instead cancelled or
     * completed from outside, an entry that is taken afterwards returns to the space only when the session ends (a held
     * entry returns immediately).
     */
    public CompletableFuture<Optional<T>> future() {
        return future;
    }

    /** Returns the space's ID of the single entry that has been found, or 0. An entry keeps its ID if its take is undone. */
    public long entryId() {
        return call.entryId;
    }

    /**
     * Withdraws the request and returns {@link #future}. If an entry was found before the withdrawal took effect, the
     * future still delivers it, so no entry is lost.
     */
    public CompletableFuture<Optional<T>> withdraw() {
        call.withdraw();
        return future;
    }
}
