package org.gridspace.client;

import java.util.Optional;
import java.util.function.LongFunction;
import org.gridspace.client.session.ReplySink;
import org.gridspace.client.session.Session;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Tracks a lock request from the time it is sent until its outcome arrives. A lock that is granted after the caller has
 * given up is released immediately. Thread-safe.
 */
final class LockCall extends WaitingCall<HeldLock> {
    private final String lock;
    private final LongFunction<Request> request;

    private LockCall(Session session, String lock, LongFunction<Request> request) {
        super(session);
        this.lock = lock;
        this.request = request;
    }

    /** Sends the request. The caller must wait for the outcome immediately. */
    static PendingLock submit(Session session, String lock, LongFunction<Request> request) {
        var call = new LockCall(session, lock, request);
        call.awaited().prepare();
        return new PendingLock(call);
    }

    @Override
    void prepare() {
        send(request);
    }

    /** Abandons the request unless it has already completed. Returns true if this call abandoned it. */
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
