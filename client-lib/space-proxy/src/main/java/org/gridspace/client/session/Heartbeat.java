package org.gridspace.client.session;

import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Renews the lease of an idle session and detects a space that has stopped responding. If a reply is overdue, a
 * heartbeat is sent; if the heartbeat is not answered either, the connection is abandoned. For a space with several
 * addresses, the timeouts for the reply and for the heartbeat are each {@value #SILENCE_MILLIS} ms, which is about as
 * long as the replicas take to replace an unresponsive leader. Confined to the session's background thread, except for
 * {@link #pending}.
 */
final class Heartbeat {
    /** Reply timeout for a space that has more than one known address. */
    static final long SILENCE_MILLIS = 2_000;

    private final Session session;
    private final ClientEnvironment environment;
    private final long idleNanos;
    private volatile boolean pending;
    /** The time since which a reply to a heartbeat or another request has been outstanding. */
    private long sinceNanos;

    private boolean isReplyOutstanding;

    /**
     * Creates the heartbeat for a session.
     *
     * @param idleMillis how long the connection may be idle in either direction before a heartbeat is sent
     */
    Heartbeat(Session session, ClientEnvironment environment, long idleMillis) {
        this.session = session;
        this.environment = environment;
        this.idleNanos = TimeUnit.MILLISECONDS.toNanos(idleMillis);
    }

    /** Restarts the timeout for a new connection. An unanswered heartbeat is resent on that connection. */
    void attached() {
        sinceNanos = environment.nanoTime();
        isReplyOutstanding = false;
    }

    /**
     * Sends a heartbeat if one is due.
     *
     * @return the time until the next check, in nanoseconds
     * @throws SocketTimeoutException if the space has not answered the heartbeat in time
     */
    long beat(Connection connection) throws SocketTimeoutException {
        long now = environment.nanoTime();
        long timeoutNanos = session.addresses().count() > 1
                ? Math.min(idleNanos, TimeUnit.MILLISECONDS.toNanos(SILENCE_MILLIS))
                : idleNanos;
        if (!pending) {
            long idle = Math.max(now - connection.lastReceivedNanos(), now - connection.lastSentNanos());
            // Not every request renews the lease, and the machine may have been suspended.
            idle = Math.max(idle, session.lease.unrenewedNanos());
            long silence = silence(connection, now);
            if (idle < idleNanos && silence < timeoutNanos) {
                return Math.min(idleNanos - idle, timeoutNanos - silence);
            }
            sendHeartbeat(now);
            return timeoutNanos;
        }
        long silence = Math.min(now - connection.lastReceivedNanos(), now - sinceNanos);
        if (silence >= timeoutNanos) {
            throw new SocketTimeoutException(
                    "no response from the space for " + TimeUnit.NANOSECONDS.toMillis(silence) + " ms");
        }
        return timeoutNanos - silence;
    }

    /** Returns how long a reply has been outstanding, or 0 if data has been received since the last request. */
    private long silence(Connection connection, long now) {
        boolean asked = session.lastRequestNanos() - connection.lastReceivedNanos() > 0;
        if (asked && !isReplyOutstanding) {
            sinceNanos = session.lastRequestNanos();
        }
        isReplyOutstanding = asked;
        return asked ? Math.min(now - connection.lastReceivedNanos(), now - sinceNanos) : 0;
    }

    private void sendHeartbeat(long now) {
        pending = true;
        isReplyOutstanding = false;
        sinceNanos = now;
        session.submit(Request.RenewSession::new, 0, new ReplySink() {
            @Override
            public boolean answered(Reply reply, @Nullable EntryType type, long sentAtMillis) {
                pending = false;
                return true;
            }

            @Override
            public void failed(Exception problem) {
                pending = false;
            }
        });
    }
}
