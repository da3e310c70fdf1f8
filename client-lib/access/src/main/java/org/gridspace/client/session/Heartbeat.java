package org.gridspace.client.session;

import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.gridspace.entry.EntryType;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * Shows a space that its client lives while nothing else does, and finds out whether the space does: one that owes an answer is asked for a sign, and left if there is none. A
 * space with other replicas is given {@value #SILENCE_MILLIS} ms for either, about as long as those take to replace a leader that is silent. Confined to the session's background
 * thread but for {@link #pending}.
 */
final class Heartbeat {
    /** How long a space that can be found elsewhere, too, may be silent when asked. */
    static final long SILENCE_MILLIS = 2_000;

    private final Session session;
    private final Machine machine;
    private final long idleNanos;
    private volatile boolean pending;
    /** Since when a sign is expected, or an answer owed. */
    private long sinceNanos;

    private boolean owed;

    /**
     * For one session.
     *
     * @param idleMillis how long nothing may be heard or said before something is
     */
    Heartbeat(Session session, Machine machine, long idleMillis) {
        this.session = session;
        this.machine = machine;
        this.idleNanos = TimeUnit.MILLISECONDS.toNanos(idleMillis);
    }

    /** There is a new connection; a sign that was asked for on an earlier one is asked for again. */
    void attached() {
        sinceNanos = machine.nanoTime();
        owed = false;
    }

    /**
     * Asks for a sign if it is time to.
     *
     * @return when to look again, in nanoseconds
     * @throws SocketTimeoutException if the space is silent
     */
    long beat(Connection connection) throws SocketTimeoutException {
        long now = machine.nanoTime();
        long patience = session.whereabouts().count() > 1
                ? Math.min(idleNanos, TimeUnit.MILLISECONDS.toNanos(SILENCE_MILLIS))
                : idleNanos;
        if (!pending) {
            long idle = Math.max(now - connection.heardAtNanos(), now - connection.spokeAtNanos());
            idle = Math.max(
                    idle,
                    session.unrenewedNanos()); // not every request renews the lease, and this machine may have slept
            long silence = silence(connection, now);
            if (idle < idleNanos && silence < patience) {
                return Math.min(idleNanos - idle, patience - silence);
            }
            ask(now);
            return patience;
        }
        long silence = Math.min(now - connection.heardAtNanos(), now - sinceNanos);
        if (silence >= patience) {
            throw new SocketTimeoutException("nothing heard for " + TimeUnit.NANOSECONDS.toMillis(silence) + " ms");
        }
        return patience - silence;
    }

    /** How long the space has been silent since it was asked something; 0 if it has said something since. */
    private long silence(Connection connection, long now) {
        boolean asked = session.askedAtNanos() - connection.heardAtNanos() > 0;
        if (asked && !owed) {
            sinceNanos = session.askedAtNanos();
        }
        owed = asked;
        return asked ? Math.min(now - connection.heardAtNanos(), now - sinceNanos) : 0;
    }

    private void ask(long now) {
        pending = true;
        owed = false;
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
