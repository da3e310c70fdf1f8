package org.gridspace.client;

import java.rmi.ConnectException;
import java.util.Optional;
import java.util.function.LongFunction;
import org.gridspace.client.session.ReplyFuture;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Base class for requests that may wait in the space and can be withdrawn at any time, even before they are sent. The
 * result is empty if nothing was found or this client withdrew the request. Thread-safe.
 *
 * @param <T> the result type
 */
abstract class WaitingCall<T> implements ReplySink {
    final Session session;
    final ReplyFuture<Optional<T>> future = new ReplyFuture<>();

    /** The ID of the entry that has been found; set before the future completes. */
    volatile long entryId;

    private @Nullable Guards guards;
    private boolean awaited;
    private boolean isRevocable;
    private volatile @Nullable Reply taken;
    private boolean withdrawn;
    private long sequence;

    WaitingCall(Session session) {
        this.session = session;
        future.bindTo(session);
    }

    /**
     * Arranges for the request to be {@linkplain #send sent}, now or as soon as the data that it needs is available.
     */
    abstract void prepare();

    /** Handles any reply other than "nothing found" and "withdrawn". The result is as for {@link #answered}. */
    abstract boolean found(Reply reply, @Nullable EntryType type);

    /**
     * Declares that the caller will immediately wait for the result using {@link BlockingCalls}. Call before {@link #start}.
     */
    final WaitingCall<T> awaited() {
        awaited = true;
        return this;
    }

    /**
     * Declares, for a take, that the caller passes any result to {@link TakenEntries#receive}. Call before {@link #start}.
     */
    final WaitingCall<T> revocable(boolean takes) {
        isRevocable = takes;
        return this;
    }

    /** Returns the reply with the entries of a {@linkplain #revocable revocable} take, or null if there is none. */
    final @Nullable Reply taken() {
        return taken;
    }

    @Override
    public final boolean keepsReceipt() {
        return taken != null && !future.isCompletedExceptionally();
    }

    /** Sets the guards that must hold for the request to be executed. Call before {@link #start}. */
    final WaitingCall<T> guardedBy(@Nullable Guards newGuards) {
        guards = newGuards;
        return this;
    }

    final PendingMatch<T> start() {
        prepare();
        return new PendingMatch<>(future, this);
    }

    final void send(LongFunction<Request> request) {
        synchronized (this) {
            if (!withdrawn) {
                sequence = session.submit(number -> Guards.over(guards, request.apply(number)), 0, this);
                return;
            }
        }
        future.complete(Optional.empty());
    }

    /** Asks the space to end the wait. The space's reply determines the outcome. */
    final void withdraw() {
        long sent;
        synchronized (this) {
            withdrawn = true;
            sent = sequence;
        }
        if (sent != 0) {
            session.withdraw(sent);
        } else {
            future.complete(Optional.empty()); // not sent yet, and now it never will be
        }
    }

    /** Returns whether the request has been sent, and not yet been answered. */
    final synchronized boolean isWaiting() {
        return sequence != 0 && !future.isDone();
    }

    private synchronized boolean isWithdrawn() {
        return withdrawn;
    }

    @Override
    public final boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
        if (reply instanceof Reply.NothingFound || reply instanceof Reply.Withdrawn && isWithdrawn()) {
            future.complete(Optional.empty());
        } else if (reply instanceof Reply.Withdrawn) {
            failed(new ConnectException("the client was closed; nothing happened"));
        } else {
            if (isRevocable && (reply instanceof Reply.Found || reply instanceof Reply.FoundBatch)) {
                taken = reply;
            }
            return found(reply, type);
        }
        return true;
    }

    /** Fails the call because of an unexpected reply. Always returns true, so that the reply is acknowledged. */
    final boolean refused(Reply reply) {
        future.completeExceptionally(RefusalTranslator.toException(reply));
        return true;
    }

    @Override
    public final boolean isAwaited() {
        return awaited;
    }

    @Override
    public final void failed(Exception problem) {
        future.completeExceptionally(problem);
    }
}
