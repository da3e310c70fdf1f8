package org.gridspace.client;

import java.util.Optional;
import java.util.function.LongFunction;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/** A request for a lock from its sending to its outcome; a lock that comes when nobody wants it any more goes back at once. Thread-safe. */
final class LockCall extends WaitingCall<HeldLock> {
    private final String lock;
    private final LongFunction<Request> request;

    private LockCall(Session session, String lock, LongFunction<Request> request) {
        super(session);
        this.lock = lock;
        this.request = request;
    }

    /** Sends the request; the caller waits for the outcome at once. */
    static PendingLock ask(Session session, String lock, LongFunction<Request> request) {
        var call = new LockCall(session, lock, request);
        call.awaited().prepare();
        return new PendingLock(call);
    }

    @Override
    void prepare() {
        send(request);
    }

    /** Ends the wait: nobody has the lock by this request. True if nobody had it yet. */
    boolean giveUp() {
        boolean first = future.complete(Optional.empty());
        if (first) {
            withdraw();
        }
        return first;
    }

    @Override
    boolean found(Reply reply, @Nullable EntryType type) {
        if (!(reply instanceof Reply.LockGranted granted)) {
            return refused(reply);
        }
        var held = new HeldLock(session, lock, granted.token(), granted.signalled());
        if (!future.complete(Optional.of(held))) {
            session.submit(number -> new Request.ReleaseLock(number, lock, granted.token()), 0, ReplySink.NONE);
        }
        return true;
    }
}
