package org.gridspace.client.chunk;

import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Downloads single chunks from a space's hosts with pipelined {@link ChunkRequest.GetAny} requests, and verifies them.
 * Confined to one thread.
 */
public final class ChunkFetcher implements AutoCloseable {
    private final ReconnectingChannel line;
    private final Deque<PendingRequest> pending = new ArrayDeque<>();

    /**
     * A verified chunk.
     *
     * @param candidate the position of the chunk's name in the request
     * @param bytes the content of the chunk
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Chunk(int candidate, byte[] bytes) {}

    private static final class PendingRequest {
        private final List<ChunkHash> candidates;
        private final long minAgeMillis;
        private @Nullable ChunkConnection line;
        private ChunkConnection.@Nullable PendingReply reply;

        PendingRequest(List<ChunkHash> candidates, long minAgeMillis) {
            this.candidates = candidates;
            this.minAgeMillis = minAgeMillis;
        }
    }

    ChunkFetcher(ReconnectingChannel line) {
        this.line = line;
    }

    /** Queues a request for one of the candidates that the host has not sent within the given time. */
    public void request(List<ChunkHash> candidates, long minAgeMillis) {
        pending.add(new PendingRequest(candidates, minAgeMillis));
    }

    /**
     * Sends the queued requests, and waits for the reply to the oldest one. Fails in the same ways as a
     * {@link BlobInputStream}.
     *
     * @return the chunk, or null if the host has recently sent all candidates
     */
    public @Nullable Chunk next() throws IOException {
        Reply reply = line.attempt(this::awaitOldest);
        PendingRequest request = pending.remove();
        if (reply instanceof Reply.Done && request.minAgeMillis > 0) {
            return null;
        } else if (reply instanceof Reply.ChunksMissing missing
                && !missing.names().isEmpty()) {
            throw new ChunkNotFoundException(missing.names().get(0));
        } else if (reply instanceof Reply.ChunkIs found) {
            int candidate = request.candidates.indexOf(ChunkHash.of(found.bytes()));
            if (candidate >= 0) {
                return new Chunk(candidate, found.bytes());
            }
        }
        throw new ProtocolException("the data received from the host is none of the requested chunks");
    }

    private Reply awaitOldest(ChunkConnection now) throws IOException {
        for (PendingRequest each : pending) {
            if (each.line != now) {
                each.reply = now.ask(number -> new ChunkRequest.GetAny(number, each.candidates, each.minAgeMillis));
                each.line = now;
            }
        }
        return Objects.requireNonNull(pending.element().reply).answer();
    }

    /** Releases the connection. */
    @Override
    public void close() {
        line.close();
    }
}
