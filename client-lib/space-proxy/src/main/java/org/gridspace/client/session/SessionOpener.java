package org.gridspace.client.session;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.vocabulary.DualClockTime;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.CloseReason;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * Connects to the address at which a space is most likely to answer, and opens a new session or resumes an existing
 * one. Confined to the session's background thread.
 */
final class SessionOpener {
    private final Session session;
    private final ClientEnvironment environment;
    private final Connector connector;
    private long leaseMillis;
    private DualClockTime requestedAt;
    private List<Reply> earlyReplies = List.of();

    SessionOpener(Session session, SessionSettings access) {
        this.session = session;
        this.environment = access.environment();
        this.connector = access.connector();
        this.requestedAt = environment.now();
    }

    /** Returns the duration of the lease that the space last granted to the session, in milliseconds. */
    long leaseMillis() {
        return leaseMillis;
    }

    /** Returns the time at which that lease was requested. */
    DualClockTime requestedAt() {
        return requestedAt;
    }

    /** Returns the replies that arrived together with the last confirmation of the session. These are resent events. */
    List<Reply> earlyReplies() {
        return earlyReplies;
    }

    /**
     * Connects and sends a request that opens a session or attaches to one. If this fails, the next attempt uses
     * another address.
     *
     * @throws SessionEndedException if the session no longer exists
     * @throws ReplicaNotLeaderException if the replica is not the leader of the space
     * @throws WrongSpaceException if a different space answers
     * @throws IOException if nothing answers, the timeout elapses, or the peer uses an unknown protocol
     */
    Connection open(Request opening, long timeoutMillis) throws IOException {
        long deadline = environment.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        Endpoint place = session.addresses().current();
        boolean attached = false;
        Connection connection = null;
        try {
            connection = connector.open(place, timeoutMillis);
            session.setHostVersion(connection.hostVersion());
            requestedAt = environment.now();
            connection.add(opening);
            connection.flush();
            leaseMillis = awaitSession(connection, deadline);
            attached = true;
            return connection;
        } finally {
            if (!attached) {
                session.addresses().skip(place);
                if (connection != null) {
                    connection.dispose();
                }
            }
        }
    }

    /** Waits for the reply to the opening request and returns the session's lease duration in milliseconds. */
    private long awaitSession(Connection connection, long deadline) throws IOException {
        boolean hasLeader = false;
        while (true) {
            List<Reply> replies = nextReplies(connection, deadline);
            for (int i = 0; i < replies.size(); i++) {
                Reply reply = replies.get(i);
                if (reply instanceof Reply.Places places) {
                    hasLeader = session.addresses().learn(places.places());
                } else if (reply instanceof Reply.Version version) {
                    session.setVersion(version.version());
                } else if (reply instanceof Reply.SessionOpened opened) {
                    earlyReplies = withoutPlaces(replies.subList(i + 1, replies.size()));
                    return opened.leaseMillis();
                } else {
                    throw notOpened(reply, hasLeader);
                }
            }
        }
    }

    /** Records any replica addresses among the given replies and returns the remaining replies. */
    private List<Reply> withoutPlaces(List<Reply> replies) {
        List<Reply> others = new ArrayList<>();
        for (Reply reply : replies) {
            if (reply instanceof Reply.Places places) {
                session.addresses().learn(places.places());
            } else {
                others.add(reply);
            }
        }
        return others;
    }

    /** Waits until at least one reply has arrived and returns all available replies. */
    List<Reply> nextReplies(Connection connection, long deadline) throws IOException {
        List<Reply> replies = connection.replies();
        while (replies.isEmpty()) {
            long left = deadline - environment.nanoTime();
            if (left <= 0) {
                throw new SocketTimeoutException("timed out waiting for a session with " + session.space());
            }
            connection.awaitInput(left);
            connection.receive();
            replies = connection.replies();
        }
        return replies;
    }

    private static IOException notOpened(Reply reply, boolean hasLeader) {
        if (reply instanceof Reply.Refused refused) {
            return refused.reason() == Refusal.SESSION_ENDED
                    ? new SessionEndedException("the space has ended the session")
                    : new IOException("the space refused the session: " + refused.reason() + " " + refused.detail());
        } else if (reply instanceof Reply.Farewell farewell) {
            return farewell.reason() == CloseReason.ELSEWHERE
                    ? new ReplicaNotLeaderException(hasLeader)
                    : SessionLoop.farewell(farewell);
        }
        return new IOException("unexpected reply while opening the session: "
                + reply.getClass().getSimpleName());
    }
}
