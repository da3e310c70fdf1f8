package org.gridspace.client.session;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import org.gridspace.wire.Request;

/** What a space has yet to hear of a session that is over for its callers: which takes have arrived, and that this is all, so that others needn't wait for its locks. Thread-safe. */
final class Unsettled {
    private static final System.Logger LOG = System.getLogger(Unsettled.class.getName());

    private final Session session;
    private final ReentrantLock lock;
    private final OpenRequests requests;

    /**
     * What becomes unsettled in a session.
     *
     * @param lock the session's, which guards the requests
     */
    Unsettled(Session session, ReentrantLock lock, OpenRequests requests) {
        this.session = session;
        this.lock = lock;
        this.requests = requests;
    }

    /** Whether the space, should it come back, has to hear what became of takes, or that locks are free. */
    boolean isAny() {
        lock.lock();
        try {
            return session.wasAttached()
                    && !session.isScoped
                    && (requests.mayHold()
                            || requests.haveTakenForNobody()
                            || !requests.unconfirmedTakes().isEmpty());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Tells the space on a new connection what was finished, and last, whatever its answer is, that this is all.
     *
     * @return the number of the request that is answered last, or 0 if outcomes are still being handed on: nothing was sent then
     */
    long tell(Connection fresh) {
        lock.lock();
        try {
            if (requests.areHandedOn()) {
                return 0;
            }
            long next = requests.settle(fresh);
            if (!requests.haveTakenForNobody() && !session.events().goOn()) {
                fresh.add(new Request.CloseSession(Session.OPENING));
                return Session.OPENING;
            }
            var leaving = new Request.AbandonSession(next);
            fresh.add(
                    leaving.since() <= session.version()
                            ? leaving
                            : new Request.RenewSession(next)); // else it goes back with the lease
            return next;
        } finally {
            lock.unlock();
        }
    }

    /** The space has ended the session before it could be told of everything. */
    void cameTooLate(IOException reason) {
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
                    "{0} was told too late of what was taken before it went away ({1}); possibly back in the space: {2}",
                    session.space(),
                    reason.getMessage(),
                    String.join(", ", takes));
        }
    }
}
