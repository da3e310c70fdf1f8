package org.gridspace.client.chunk;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Reads a blob that is stored as chunks. It prefetches a few chunks and verifies each one against its hash. Confined to
 * one thread.
 */
public final class BlobInputStream extends InputStream {
    private static final int PREFETCH_CHUNKS = 4;

    private final ReconnectingChannel line;
    private final BlobReference blob;
    private final Deque<PendingChunk> ahead = new ArrayDeque<>();
    private @Nullable BlobInputStream list;
    /** Number of chunks that have not been requested yet. */
    private long unrequestedChunks;

    private long unread;
    private byte[] chunk = new byte[0];
    private int at;
    private @Nullable IOException problem;

    private static final class PendingChunk {
        private final ChunkHash name;
        private @Nullable ChunkConnection line;
        private ChunkConnection.@Nullable PendingReply asked;

        PendingChunk(ChunkHash name) {
            this.name = name;
        }
    }

    BlobInputStream(ReconnectingChannel line, BlobReference blob) {
        this.line = line;
        this.blob = blob;
        this.unrequestedChunks = blob.chunkCount();
        this.unread = blob.length();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int count) throws IOException {
        if (count == 0) {
            return 0;
        }
        if (!fill()) {
            return -1;
        }
        int some = Math.min(count, chunk.length - at);
        System.arraycopy(chunk, at, into, offset, some);
        at += some;
        return some;
    }

    /** Writes whole chunks, instead of copying them through a small buffer. */
    @Override
    public long transferTo(OutputStream out) throws IOException {
        long before = unread + chunk.length - at;
        while (fill()) {
            out.write(chunk, at, chunk.length - at);
            at = chunk.length;
        }
        return before;
    }

    /** Makes sure that the current chunk has unread bytes. Returns false at the end of the blob. */
    private boolean fill() throws IOException {
        if (at < chunk.length) {
            return true;
        } else if (unread == 0) {
            return false;
        }
        try {
            next();
        } catch (IOException e) {
            problem = e;
            throw e;
        }
        return true;
    }

    private void next() throws IOException {
        while (ahead.size() < PREFETCH_CHUNKS && unrequestedChunks > 0) {
            ahead.add(new PendingChunk(nextName()));
            unrequestedChunks--;
        }
        chunk = new byte[0];
        at = 0;
        Reply reply = line.attempt(this::fetchFirstPending);
        PendingChunk wanted = ahead.remove();
        if (!(reply instanceof Reply.ChunkIs found)) {
            throw new ChunkNotFoundException(wanted.name);
        }
        byte[] bytes = found.bytes();
        if (bytes.length != Math.min(unread, BlobReference.CHUNK_BYTES)
                || !ChunkHash.of(bytes).equals(wanted.name)) {
            throw new ProtocolException("the data received for chunk " + wanted.name + " has the wrong length or hash");
        }
        chunk = bytes;
        unread -= bytes.length;
    }

    private ChunkHash nextName() throws IOException {
        if (blob.isSingleChunk()) {
            return blob.root();
        }
        if (list == null) {
            list = new BlobInputStream(line, blob.list());
        }
        return ChunkHash.read(ByteBuffer.wrap(list.readNBytes(ChunkHash.BYTES)));
    }

    /**
     * Requests every pending chunk that has not been requested on this connection, and returns the reply for the first.
     */
    private Reply fetchFirstPending(ChunkConnection now) throws IOException {
        for (PendingChunk each : ahead) {
            if (each.line != now) {
                each.asked = now.ask(number -> new ChunkRequest.Get(number, each.name));
                each.line = now;
            }
        }
        return Objects.requireNonNull(ahead.element().asked).answer();
    }

    /**
     * Returns the failure that interrupted reading, or null if there was none. Code that deserializes objects from this
     * stream can use it to tell a transfer failure from invalid data.
     */
    public @Nullable IOException problem() {
        return problem;
    }

    /** Releases the connection. */
    @Override
    public void close() {
        line.close();
    }
}
