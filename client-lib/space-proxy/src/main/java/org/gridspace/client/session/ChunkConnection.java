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
import org.gridspace.keys.Identity;
import org.gridspace.vocabulary.Refusal;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.ClientPreface;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a host of a space for transferring chunks of large values. It is separate from the session's
 * connection, so that a heartbeat never waits behind a large transfer. Requests may be pipelined and are answered in
 * order. Any failure other than a refusal makes the connection unusable. Confined to one thread.
 */
public final class ChunkConnection implements AutoCloseable {
    private static final long CONNECT_MILLIS = 5_000;
    /**
     * Read timeout between two hosts. It is well below {@link #CLIENT_TIMEOUT_NANOS}, because a client may be waiting for
     * both hosts.
     */
    private static final long HOST_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long CLIENT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final ClientEnvironment environment;
    private final Endpoint place;
    private final Connection connection;
    private final long waitNanos;
    private final Queue<PendingReply> open = new ArrayDeque<>();
    private long sequence;

    /** Wraps a connection on which the prefaces have been exchanged. */
    ChunkConnection(ClientEnvironment environment, Endpoint place, Connection connection, boolean ofHost) {
        this.environment = environment;
        this.place = place;
        this.connection = connection;
        this.waitNanos = ofHost ? HOST_TIMEOUT_NANOS : CLIENT_TIMEOUT_NANOS;
    }

    /**
     * Opens a connection from one host to another host of the same space. The receiving host does not forward these
     * requests to further hosts.
     */
    public static ChunkConnection openBetweenHosts(Endpoint place, Identity identity) throws IOException {
        return open(ClientEnvironment.REAL, identity, place, true);
    }

    static ChunkConnection open(ClientEnvironment environment, Identity identity, Endpoint place, boolean ofHost)
            throws IOException {
        Connection connection =
                SocketConnection.open(environment, identity, place, CONNECT_MILLIS, ClientPreface.forChunks(ofHost));
        return new ChunkConnection(environment, place, connection, ofHost);
    }

    /** Thrown when the host refuses a request, for example because it has no free storage. */
    public static final class Refused extends IOException {
        private static final long serialVersionUID = 1L;
        private final boolean isForNow;

        Refused(String message, boolean isForNow) {
            super(message);
            this.isForNow = isForNow;
        }

        /** Returns whether the refusal is temporary: the request needs another host that is currently unreachable. */
        public boolean isForNow() {
            return isForNow;
        }
    }

    /** The reply to a request, which may not have arrived yet. */
    public final class PendingReply {
        private @Nullable Reply reply;

        private PendingReply() {}

        /**
         * Waits for the reply and returns it.
         *
         * @throws Refused if the host refuses the request; the connection remains usable
         * @throws IOException if the connection has failed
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

    /**
     * Sends a request without waiting for the reply.
     *
     * @param question creates the request from its sequence number
     */
    public PendingReply ask(LongFunction<ChunkRequest> question) {
        var asked = new PendingReply();
        open.add(asked);
        connection.add(question.apply(++sequence));
        connection.flush();
        return asked;
    }

    /** Returns whether all requests have been answered. */
    public boolean isIdle() {
        return open.isEmpty();
    }

    private Reply await(PendingReply wanted) throws IOException {
        long silentSince = environment.nanoTime();
        while (wanted.reply == null) {
            List<Reply> replies = connection.replies();
            for (Reply reply : replies) {
                take(reply);
            }
            if (replies.isEmpty()) {
                long receivedNanos = connection.lastReceivedNanos();
                silentSince = receivedNanos - silentSince > 0 ? receivedNanos : silentSince;
                long left = silentSince + waitNanos - environment.nanoTime();
                if (left <= 0) {
                    throw new SocketTimeoutException("timed out waiting for a reply from " + place);
                }
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("interrupted while waiting for a chunk transfer with " + place);
                }
                connection.awaitInput(left);
                connection.receive();
            }
        }
        return wanted.reply;
    }

    private void take(Reply reply) throws IOException {
        if (reply instanceof Reply.Farewell farewell) {
            throw new IOException(place + " closed the connection: " + farewell.detail());
        }
        PendingReply first = open.poll();
        if (first == null) {
            throw new IOException("received a reply from " + place + " although no request is outstanding");
        }
        first.reply = reply;
    }

    @Override
    public void close() {
        connection.dispose();
    }
}
