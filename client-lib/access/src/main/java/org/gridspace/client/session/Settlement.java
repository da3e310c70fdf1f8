package org.gridspace.client.session;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * What is left to say to a space that was out of reach for so long that the session is over for its callers. The space knows nothing of
 * that: when it's back, it gives each session its full lease, however long it was away, and keeps what the session took. So the session goes
 * on looking for it, says which takes have arrived, which are then final, leaves the others to be put back, and gives up its locks. Nobody here waits
 * for any of this. Confined to the session's background thread.
 */
final class Settlement {
    private static final System.Logger LOG = System.getLogger(Settlement.class.getName());
    /** For a pause, and for the space to answer. */
    private static final long LONGEST_MILLIS = 5_000;
    /** So many looks at each place would fit into a lease without pauses. */
    private static final int ROUNDS_A_LEASE = 4;

    private final Session session;
    private final Machine machine;
    private final Opener opener;
    private final long leaseMillis;

    Settlement(Session session, Machine machine, Opener opener, long leaseMillis) {
        this.session = session;
        this.machine = machine;
        this.opener = opener;
        this.leaseMillis = leaseMillis;
    }

    /**
     * How long a place has to answer, and about how long the pause before the next is. The space may be back at any of them, and the others may say nothing: all have to
     * be tried within the lease that it gives when it's back.
     */
    static long lookMillis(long leaseMillis, int places) {
        return Math.max(1, Math.min(LONGEST_MILLIS, leaseMillis / (ROUNDS_A_LEASE * Math.max(1, places))));
    }

    /** The pause after a look, at least half and less than one and a half times as long: not all clients are to come at once. */
    static long pauseMillis(long lookMillis, LongUnaryOperator below) {
        return lookMillis / 2 + below.applyAsLong(lookMillis);
    }

    private long lookMillis() {
        return lookMillis(leaseMillis, session.whereabouts().count());
    }

    /** Looks for the space until everything is said, or the space has ended the session, or can't remember it. */
    void run() {
        boolean wasSentOn = false;
        while (true) {
            try {
                settle();
                return;
            } catch (SessionEnded e) {
                session.unsettled().cameTooLate(e);
                return;
            } catch (LedElsewhere e) {
                if (e.isKnown() && !wasSentOn) {
                    wasSentOn = true; // once: two replicas may take each other for the leader
                    continue;
                }
                LOG.log(System.Logger.Level.DEBUG, "{0} isn''t led yet", session.space());
            } catch (IOException e) {
                LOG.log(System.Logger.Level.DEBUG, "{0} is still away: {1}", session.space(), e.toString());
                if (!session.whereabouts().mayRemember(e, machine.nanoTime())) {
                    return;
                }
            }
            wasSentOn = false;
            pause();
        }
    }

    private void pause() {
        long start = machine.nanoTime();
        long nanos = TimeUnit.MILLISECONDS.toNanos(pauseMillis(lookMillis(), machine::below));
        for (long left = nanos; left > 0; left = nanos - (machine.nanoTime() - start)) {
            machine.park(this, left);
            Thread.interrupted(); // nobody means this
        }
    }

    private void settle() throws IOException {
        Session.Name name = session.name();
        Connection connection = opener.open(
                new Request.AttachSession(
                        Session.OPENING,
                        name.high(),
                        name.low(),
                        session.events().lastArrived()),
                lookMillis());
        try {
            long last = session.unsettled().tell(connection);
            if (last == 0) {
                throw new IOException("outcomes are still being handed on");
            }
            connection.flush();
            awaitReply(connection, last);
        } finally {
            connection.dispose();
        }
    }

    /** What was sent before a request has arrived when that is answered. */
    private void awaitReply(Connection connection, long sequence) throws IOException {
        long deadline = machine.nanoTime() + TimeUnit.MILLISECONDS.toNanos(lookMillis());
        while (true) {
            for (Reply reply : opener.nextReplies(connection, deadline)) {
                if (reply instanceof Reply.Farewell farewell) {
                    throw SessionLoop.farewell(farewell);
                } else if (reply.sequence() != sequence) {
                    continue; // what still waited ends with the session, and is refused for that
                } else if (reply instanceof Reply.Refused refused && refused.reason() == Refusal.SESSION_ENDED) {
                    throw new SessionEnded("the space has ended it");
                }
                return;
            }
        }
    }
}
