package org.gridspace.client;

import java.rmi.ConnectException;
import java.util.Optional;
import java.util.function.LongFunction;
import org.gridspace.client.session.Answer;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * A request that may wait in the space, and can be withdrawn at any time, also before it is sent. Its outcome is empty if nothing was found, or if it was
 * withdrawn here. Thread-safe.
 *
 * @param <T> what it yields
 */
abstract class WaitingCall<T> implements ReplySink {
    final Session session;
    final Answer<Optional<T>> future = new Answer<>();
    private @Nullable Guards guards;
    private boolean awaited;
    private boolean withdrawn;
    private long sequence;

    WaitingCall(Session session) {
        this.session = session;
        future.of(session);
    }

    /** Has the request {@linkplain #send sent}, now or when all is known that it needs. */
    abstract void prepare();

    /** As {@link #answered}, for a reply that says neither that nothing was found nor that it was withdrawn. */
    abstract boolean found(Reply reply, @Nullable EntryType type);

    /** The caller waits for the outcome with {@link Outcomes}, at once. Called before {@link #start}. */
    final WaitingCall<T> awaited() {
        awaited = true;
        return this;
    }

    /** It is to be done under these guards. Called before {@link #start}. */
    final WaitingCall<T> under(@Nullable Guards these) {
        guards = these;
        return this;
    }

    final PendingMatch<T> start() {
        prepare();
        return new PendingMatch<>(future, this::withdraw);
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

    /** Lets the space end the wait; it says how. */
    final void withdraw() {
        long sent;
        synchronized (this) {
            withdrawn = true;
            sent = sequence;
        }
        if (sent != 0) {
            session.withdraw(sent);
        } else {
            future.complete(Optional.empty()); // not sent, and now it never will be
        }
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
            return found(reply, type);
        }
        return true;
    }

    /** The reply isn't what was hoped for; answers that this needs no other owner. */
    final boolean refused(Reply reply) {
        future.completeExceptionally(Refusals.problem(reply));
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
