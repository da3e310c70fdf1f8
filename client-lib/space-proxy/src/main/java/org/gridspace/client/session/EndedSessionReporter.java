package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.wire.Request;

/**
 * Reports the final state of a session that the client has ended but the space still considers open. It reports which
 * takes were delivered and that the session is over, so that other clients need not wait for the session's locks.
 * Thread-safe.
 */
final class EndedSessionReporter {
    private static final System.Logger LOG = System.getLogger(EndedSessionReporter.class.getName());

    private final Session session;
    private final ReentrantLock lock;

    @GuardedBy("lock")
    private final OutstandingRequests requests;

    /**
     * Creates the instance for a session.
     *
     * @param lock the session's lock, which guards the requests
     */
    EndedSessionReporter(Session session, ReentrantLock lock, OutstandingRequests requests) {
        this.session = session;
        this.lock = lock;
        this.requests = requests;
    }

    /** Returns whether the space, if it comes back, must be told the outcome of takes or that locks are released. */
    boolean needsReconciliation() {
        lock.lock();
        try {
            return session.wasAttached()
                    && !session.isScoped
                    && (requests.mayHoldResources()
                            || requests.hasUndeliveredTakes()
                            || !requests.unconfirmedTakes().isEmpty());
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether nothing is outstanding but takes that no caller received, which the space can put back. */
    boolean canAbandon() {
        lock.lock();
        try {
            return requests.hasUndeliveredTakes() && !requests.isDelivering();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Sends the outstanding acknowledgements on a new connection, followed by a request that closes or abandons the
     * session.
     *
     * @return the sequence number of the last request, or 0 if nothing was sent because outcomes are still being
     *     delivered
     */
    long sendTo(Connection fresh) {
        lock.lock();
        try {
            if (requests.isDelivering()) {
                return 0;
            }
            long next = requests.settle(fresh);
            if (!requests.hasUndeliveredTakes() && !session.events().registrationsSurvive()) {
                fresh.add(new Request.CloseSession(Session.OPENING));
                return Session.OPENING;
            }
            fresh.add(new Request.AbandonSession(next));
            return next;
        } finally {
            lock.unlock();
        }
    }

    /** Logs a warning if the space has ended the session before all takes were acknowledged. */
    void warnUnconfirmedTakes(IOException reason) {
        List<String> takes;
        lock.lock();
        try {
            takes = requests.unconfirmedTakes();
        } finally {
            lock.unlock();
        }
        if (!takes.isEmpty()) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "could not acknowledge earlier takes after an outage of the space {0} ({1}); these"
                            + " entries may have returned to the space: {2}",
                    session.space(),
                    reason.getMessage(),
                    String.join(", ", takes));
        }
    }
}
