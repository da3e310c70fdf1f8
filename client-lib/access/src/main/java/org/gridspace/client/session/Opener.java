package org.gridspace.client.session;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.vocabulary.Moment;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.FarewellCode;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Connects to a space where it is thought to be, and opens a session or attaches to one. Confined to the session's background
 * thread.
 */
final class Opener {
    private final Session session;
    private final Machine machine;
    private final Connector connector;
    private long leaseMillis;
    private Moment asked;
    private List<Reply> early = List.of();

    Opener(Session session, Access access) {
        this.session = session;
        this.machine = access.machine();
        this.connector = access.connector();
        this.asked = machine.now();
    }

    /** How long the lease is that the session was given last, in milliseconds. */
    long leaseMillis() {
        return leaseMillis;
    }

    /** When that was asked for. */
    Moment asked() {
        return asked;
    }

    /** What came at once with the last opening: events, told again. */
    List<Reply> early() {
        return early;
    }

    /**
     * Connects and sends a request that opens or attaches; the next attempt is elsewhere if this one fails.
     *
     * @throws SessionEnded if there is no such session any more
     * @throws LedElsewhere if another replica leads the space
     * @throws WrongSpace if another space is there
     * @throws IOException if nobody answers, not in time, or in an unknown way
     */
    Connection open(Request opening, long timeoutMillis) throws IOException {
        long deadline = machine.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        Endpoint place = session.whereabouts().current();
        boolean attached = false;
        Connection connection = null;
        try {
            connection = connector.open(place, timeoutMillis);
            asked = machine.now();
            connection.add(opening);
            connection.flush();
            leaseMillis = awaitSession(connection, deadline);
            attached = true;
            return connection;
        } finally {
            if (!attached) {
                session.whereabouts().turnFrom(place);
                if (connection != null) {
                    connection.dispose();
                }
            }
        }
    }

    /** Waits for the answer to the opening and gives the session's lease. */
    private long awaitSession(Connection connection, long deadline) throws IOException {
        boolean isLed = false;
        while (true) {
            List<Reply> replies = nextReplies(connection, deadline);
            for (int i = 0; i < replies.size(); i++) {
                Reply reply = replies.get(i);
                if (reply instanceof Reply.Places places) {
                    isLed = session.whereabouts().learn(places.places());
                } else if (reply instanceof Reply.Version version) {
                    session.speaks(version.version());
                } else if (reply instanceof Reply.SessionOpened opened) {
                    early = withoutPlaces(replies.subList(i + 1, replies.size()));
                    return opened.leaseMillis();
                } else {
                    throw notOpened(reply, isLed);
                }
            }
        }
    }

    /** What came at once with the opening; where the replicas are is learned right away. */
    private List<Reply> withoutPlaces(List<Reply> replies) {
        List<Reply> others = new ArrayList<>();
        for (Reply reply : replies) {
            if (reply instanceof Reply.Places places) {
                session.whereabouts().learn(places.places());
            } else {
                others.add(reply);
            }
        }
        return others;
    }

    /** What comes next, at least one reply. */
    List<Reply> nextReplies(Connection connection, long deadline) throws IOException {
        List<Reply> replies = connection.replies();
        while (replies.isEmpty()) {
            long left = deadline - machine.nanoTime();
            if (left <= 0) {
                throw new SocketTimeoutException("no session from " + session.space());
            }
            connection.awaitInput(left);
            connection.receive();
            replies = connection.replies();
        }
        return replies;
    }

    private static IOException notOpened(Reply reply, boolean isLed) {
        if (reply instanceof Reply.Refused refused) {
            return refused.reason() == Refusal.SESSION_ENDED
                    ? new SessionEnded("the space has ended it")
                    : new IOException("no session: " + refused.reason() + " " + refused.detail());
        } else if (reply instanceof Reply.Farewell farewell) {
            return farewell.reason() == FarewellCode.ELSEWHERE
                    ? new LedElsewhere(isLed)
                    : SessionLoop.farewell(farewell);
        }
        return new IOException("no session: " + reply.getClass().getSimpleName());
    }
}
