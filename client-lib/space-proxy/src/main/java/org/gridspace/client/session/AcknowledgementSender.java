package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.locks.ReentrantLock;

/** Sends the acknowledgements of replies and events that no request has carried to the space in time. Thread-safe. */
final class AcknowledgementSender {
    private final Session session;
    private final ReentrantLock lock; // the session's

    @GuardedBy("lock")
    private final OutstandingRequests requests;

    AcknowledgementSender(Session session, ReentrantLock lock, OutstandingRequests requests) {
        this.session = session;
        this.lock = lock;
        this.requests = requests;
    }

    /** Sends the acknowledgements that are due. Returns the nanoseconds until the next check. */
    @SuppressWarnings("GuardedBy") // the delay is constant
    long sendDue() {
        return send(requests.ackDelayNanos());
    }

    /** Sends acknowledgements that have waited for the given time. Returns the nanoseconds until the next check. */
    long send(long maxDelayNanos) {
        Connection target;
        long left;
        lock.lock();
        try {
            target = session.connection();
            left = requests.acknowledge(target, maxDelayNanos);
        } finally {
            lock.unlock();
        }
        if (left > 0 || target == null) {
            return left;
        }
        target.flush();
        return maxDelayNanos;
    }
}
