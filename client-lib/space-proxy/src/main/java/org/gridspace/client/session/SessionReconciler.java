package org.gridspace.client.session;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Closes a session in the space after a long outage, during which the client had already abandoned that session. The
 * space does not know that the session has ended: when the space comes back, it grants every session a full lease,
 * regardless of the length of the outage, and keeps the entries that the session took.
 *
 * <p>This class therefore keeps trying to reach the space. It then acknowledges the takes that were delivered, which
 * makes them final, lets the space restore the entries of all other takes, and releases the session's locks. No caller
 * waits for this cleanup. Confined to the session's background thread.
 */
final class SessionReconciler {
    private static final System.Logger LOG = System.getLogger(SessionReconciler.class.getName());
    /** Upper limit for the timeout of one attempt, and for the average pause between attempts. */
    private static final long MAX_ATTEMPT_MILLIS = 5_000;
    /** Number of attempts per address that would fit into one lease without pauses. */
    private static final int ROUNDS_PER_LEASE = 4;

    private final Session session;
    private final ClientEnvironment environment;
    private final SessionOpener opener;
    private final long leaseMillis;

    SessionReconciler(Session session, ClientEnvironment environment, SessionOpener opener, long leaseMillis) {
        this.session = session;
        this.environment = environment;
        this.opener = opener;
        this.leaseMillis = leaseMillis;
    }

    /**
     * Returns the timeout for one address, which is also the average pause before the next attempt. The space may come
     * back at any address while the others do not respond, so all addresses must be tried within the lease that it then
     * grants.
     */
    static long attemptMillis(long leaseMillis, int places) {
        return Math.max(1, Math.min(MAX_ATTEMPT_MILLIS, leaseMillis / (ROUNDS_PER_LEASE * Math.max(1, places))));
    }

    /**
     * Returns the pause after an attempt: a random time between 0.5 and 1.5 times the attempt's timeout, so that
     * clients do not all retry at once.
     */
    static long pauseMillis(long attemptMillis, LongUnaryOperator below) {
        return attemptMillis / 2 + below.applyAsLong(attemptMillis);
    }

    private long attemptMillis() {
        return attemptMillis(leaseMillis, session.addresses().count());
    }

    /**
     * Retries until the session is reconciled, the space has ended the session, or the space cannot have kept the
     * session.
     */
    void run() {
        boolean wasRedirected = false;
        while (true) {
            try {
                reconcile();
                return;
            } catch (SessionEndedException e) {
                session.unsettled().warnUnconfirmedTakes(e);
                return;
            } catch (ReplicaNotLeaderException e) {
                if (e.isLeaderKnown() && !wasRedirected) {
                    wasRedirected = true; // only once, because two replicas may each name the other as the leader
                    continue;
                }
                LOG.log(System.Logger.Level.DEBUG, "the leader of {0} has not been found yet", session.space());
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "{0} is still unreachable: {1}", session.space(), e.toString());
                if (!session.addresses().mayRemember(e, environment.nanoTime())) {
                    return;
                }
            }
            wasRedirected = false;
            pause();
        }
    }

    private void pause() {
        long start = environment.nanoTime();
        long nanos = TimeUnit.MILLISECONDS.toNanos(pauseMillis(attemptMillis(), environment::randomBelow));
        for (long left = nanos; left > 0; left = nanos - (environment.nanoTime() - start)) {
            environment.park(this, left);
            Thread.interrupted(); // interrupts have no meaning for this thread
        }
    }

    private void reconcile() throws IOException {
        Session.Name name = session.name();
        Connection connection = opener.open(
                new Request.AttachSession(
                        Session.OPENING,
                        name.high(),
                        name.low(),
                        session.events().lastArrived()),
                attemptMillis());
        try {
            long last = session.unsettled().sendTo(connection);
            if (last == 0) {
                throw new IOException(
                        "cannot acknowledge earlier takes to the space yet, because their replies are still being delivered to the callers");
            }
            connection.flush();
            awaitReply(connection, last);
        } finally {
            connection.dispose();
        }
    }

    /** Waits for the reply to a request, which proves that everything sent before the request has arrived. */
    private void awaitReply(Connection connection, long sequence) throws IOException {
        long deadline = environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(attemptMillis());
        while (true) {
            for (Reply reply : opener.nextReplies(connection, deadline)) {
                if (reply instanceof Reply.Farewell farewell) {
                    throw SessionLoop.farewell(farewell);
                } else if (reply.sequence() != sequence) {
                    continue; // blocked requests are refused when the session ends; ignore those replies
                } else if (reply instanceof Reply.Refused refused && refused.reason() == Refusal.SESSION_ENDED) {
                    throw new SessionEndedException("the space has ended the session");
                }
                return;
            }
        }
    }
}
