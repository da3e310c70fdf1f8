package org.gridspace.client;

import java.util.concurrent.CompletableFuture;

/**
 * The future result of a read or take that may be waiting for an entry. Cancelling it withdraws the request; the future
 * becomes cancelled only when the space confirms that nothing was found.
 *
 * <p>Completing the future from outside, for example with {@link #orTimeout}, also withdraws the request. In that case,
 * an entry that was already in transit returns to the space when the session ends. Thread-safe.
 */
final class MatchFuture<T> extends CompletableFuture<T> {
    private final PendingMatch<?> match;
    private volatile boolean cancelling;

    MatchFuture(PendingMatch<?> match) {
        this.match = match;
        whenComplete((value, problem) -> {
            CompletableFuture<?> source = match.future();
            if (!source.isDone()) {
                match.withdraw();
                source.cancel(false);
            }
        });
    }

    /**
     * Completes with {@code answer} because nothing was found, or as cancelled if the caller requested cancellation.
     */
    void completeWithNoMatch(T answer) {
        if (cancelling) {
            super.cancel(false);
        } else {
            complete(answer);
        }
    }

    @Override
    public boolean cancel(boolean mayInterruptIfRunning) {
        if (!isDone()) {
            cancelling = true;
            match.withdraw();
        }
        return isCancelled();
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        return new CompletableFuture<>();
    }
}
