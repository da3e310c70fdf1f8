package org.gridspace.client.session;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.PieceRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one of a space's hosts for pieces of large things, beside the session's own: a heartbeat never waits behind a mebibyte. Questions may be put ahead, and are answered in
 * their order. Confined to one thread; any problem is the end of it, but for a refusal.
 */
public final class PieceLine implements AutoCloseable {
    private static final long CONNECT_MILLIS = 5_000;
    /** How long a host may be silent to another, while a client waits for both: well below {@link #CLIENTS_WAIT_NANOS}. */
    private static final long HOSTS_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long CLIENTS_WAIT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Machine machine;
    private final Endpoint place;
    private final Connection connection;
    private final long waitNanos;
    private final Queue<Asked> open = new ArrayDeque<>();
    private long sequence;

    /** Over a connection that has been greeted. */
    PieceLine(Machine machine, Endpoint place, Connection connection, boolean ofHost) {
        this.machine = machine;
        this.place = place;
        this.connection = connection;
        this.waitNanos = ofHost ? HOSTS_WAIT_NANOS : CLIENTS_WAIT_NANOS;
    }

    /** From one host to another of the same space, which keeps what it's told to itself. */
    public static PieceLine amongHosts(Endpoint place) throws IOException {
        return open(Machine.REAL, place, true);
    }

    static PieceLine open(Machine machine, Endpoint place, boolean ofHost) throws IOException {
        Connection connection = SocketConnection.open(machine, place, CONNECT_MILLIS, ClientPreface.forPieces(ofHost));
        return new PieceLine(machine, place, connection, ofHost);
    }

    /** The host refuses a request: it has no room, for one. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;
        private final boolean isForNow;

        Refused(String message, boolean isForNow) {
            super(message);
            this.isForNow = isForNow;
        }

        /** Whether it may do it later: it needs another host, which is out of reach. */
        public boolean isForNow() {
            return isForNow;
        }
    }

    /** A question that may not have been answered yet. */
    public final class Asked {
        private @Nullable Reply reply;

        private Asked() {}

        /**
         * The answer, once it's there.
         *
         * @throws Refused if the host refuses it; the line is as good as before
         * @throws IOException if the line has broken
         */
        public Reply answer() throws IOException {
            Reply known = reply;
            if (known == null) {
                known = await(this);
            }
            if (known instanceof Reply.Refused refused) {
                var refusal = new Refused(place + ": " + refused.detail(), refused.reason() == Refusal.UNREACHABLE);
                if (refused.reason() == Refusal.DENIED) {
                    refusal.initCause(new PolicyDenied(refused.detail()));
                }
                throw refusal;
            }
            return known;
        }
    }

    /** Puts a question, whose number is given. */
    public Asked ask(LongFunction<PieceRequest> question) {
        var asked = new Asked();
        open.add(asked);
        connection.add(question.apply(++sequence));
        connection.flush();
        return asked;
    }

    /** Whether everything has been answered. */
    public boolean isQuiet() {
        return open.isEmpty();
    }

    private Reply await(Asked wanted) throws IOException {
        long silentSince = machine.nanoTime();
        while (wanted.reply == null) {
            List<Reply> replies = connection.replies();
            for (Reply reply : replies) {
                take(reply);
            }
            if (replies.isEmpty()) {
                long heard = connection.heardAtNanos();
                silentSince = heard - silentSince > 0 ? heard : silentSince;
                long left = silentSince + waitNanos - machine.nanoTime();
                if (left <= 0) {
                    throw new SocketTimeoutException("no answer from " + place);
                }
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted while " + place + " was asked for pieces");
                }
                connection.awaitInput(left);
                connection.receive();
            }
        }
        return wanted.reply;
    }

    private void take(Reply reply) throws IOException {
        if (reply instanceof Reply.Farewell farewell) {
            throw new IOException(place + " ends the connection: " + farewell.detail());
        }
        Asked first = open.poll();
        if (first == null) {
            throw new IOException("an answer from " + place + " to no question");
        }
        first.reply = reply;
    }

    @Override
    public void close() {
        connection.dispose();
    }
}
