package org.gridspace.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * The future result of a read or take that may be waiting for an entry. Cancelling it withdraws the request; the future
 * becomes cancelled only when the space confirms that nothing was found.
 *
 * <p>Completing the future from outside, for example with {@link #orTimeout}, also withdraws the request. It has no
 * effect once the outcome has been {@linkplain #reserve reserved}. Thread-safe.
 */
final class MatchFuture<T> extends CompletableFuture<T> {
    private final PendingMatch<?> match;
    private final AtomicBoolean isReserved = new AtomicBoolean();
    private volatile boolean cancelling;

    MatchFuture(PendingMatch<?> match) {
        this.match = match;
        whenComplete((value, problem) -> {
            if (!match.future().isDone()) {
                match.withdraw();
            }
        });
    }

    /** Returns whether the caller may decide the outcome. If so, it must call {@link #deliver}. */
    boolean reserve() {
        return isReserved.compareAndSet(false, true) && !isDone();
    }

    /** Completes a reserved future with the value, or with the failure if that is not null. */
    void deliver(T value, @Nullable Throwable failure) {
        if (failure == null) {
            super.complete(value);
        } else {
            super.completeExceptionally(failure instanceof CompletionException ? failure.getCause() : failure);
        }
    }

    @Override
    public boolean complete(T value) {
        return reserve() && super.complete(value);
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return reserve() && super.completeExceptionally(failure);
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
