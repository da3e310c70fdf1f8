package org.gridspace.client.chunk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.client.session.ChunkConnection;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.jspecify.annotations.Nullable;

/**
 * Splits a blob into chunks and uploads those that the space's hosts do not have yet. It keeps only a few chunks in
 * memory at a time. Confined to one thread.
 */
public final class BlobOutputStream extends OutputStream {
    private static final int UPLOAD_BATCH_SIZE = 4;

    /** Null if the stream only computes the reference. */
    private final @Nullable ReconnectingChannel line;
    /**
     * The chunks seen so far, including those of chunk lists. Each is referenced once on the host, however often it
     * occurs, so that it also has to be dropped only once.
     */
    private final Set<ChunkHash> wanted;

    /** The names that end each lookup without being chunks. */
    private final List<ChunkHash> marks;

    private final Map<ChunkHash, byte[]> ready = new LinkedHashMap<>();
    private byte[] chunk = new byte[0];
    private int filled;
    private long length;
    /** The name of the first chunk. Once there are several chunks, their names are written to {@link #list}. */
    private @Nullable ChunkHash first;

    private @Nullable BlobOutputStream list;

    BlobOutputStream(@Nullable ReconnectingChannel line, List<ChunkHash> marks) {
        this(line, marks, new HashSet<>());
    }

    private BlobOutputStream(@Nullable ReconnectingChannel line, List<ChunkHash> marks, Set<ChunkHash> wanted) {
        this.line = line;
        this.marks = marks;
        this.wanted = wanted;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int count) throws IOException {
        int at = offset;
        int end = offset + count;
        while (at < end) {
            int some = Math.min(end - at, BlobReference.CHUNK_BYTES - filled);
            ensureCapacity(some);
            System.arraycopy(bytes, at, chunk, filled, some);
            filled += some;
            at += some;
            if (filled == BlobReference.CHUNK_BYTES) {
                finishChunk();
            }
        }
        length += count;
    }

    private void ensureCapacity(int more) {
        if (chunk.length - filled < more) {
            int wanted = first != null // a long blob
                    ? BlobReference.CHUNK_BYTES
                    : Math.max(filled + more, Math.max(8192, 2 * chunk.length));
            chunk = Arrays.copyOf(chunk, Math.min(BlobReference.CHUNK_BYTES, wanted));
        }
    }

    private void finishChunk() throws IOException {
        byte[] bytes = filled == chunk.length ? chunk : Arrays.copyOf(chunk, filled);
        ChunkHash name = ChunkHash.of(bytes);
        if (wanted.add(name)) {
            ready.put(name, bytes);
        }
        chunk = new byte[0];
        filled = 0;
        if (first == null) {
            first = name;
        } else {
            if (list == null) {
                list = new BlobOutputStream(line, marks, wanted);
                append(list, first);
            }
            append(list, name);
        }
        if (ready.size() == UPLOAD_BATCH_SIZE) {
            uploadMissing();
        }
    }

    private static void append(BlobOutputStream list, ChunkHash name) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(ChunkHash.BYTES);
        name.write(bytes);
        list.write(bytes.array(), 0, ChunkHash.BYTES);
    }

    private void uploadMissing() throws IOException {
        if (line == null || ready.isEmpty()) {
            ready.clear();
            return;
        }
        List<ChunkHash> names = new ArrayList<>(ready.keySet());
        names.addAll(marks);
        line.attempt(now -> {
            Reply found =
                    now.ask(number -> new ChunkRequest.Find(number, names)).answer();
            if (!(found instanceof Reply.ChunksMissing missing)) {
                throw new IOException(
                        "cannot upload the data: the host sent an unexpected reply when asked which chunks it lacks");
            }
            List<ChunkConnection.PendingReply> uploads = new ArrayList<>();
            for (ChunkHash name : missing.names()) {
                byte[] bytes = ready.get(name);
                if (marks.contains(name)) {
                    continue;
                } else if (bytes == null) {
                    throw new IOException("cannot upload the data: the host asks for a chunk that is not part of it");
                }
                uploads.add(now.ask(number -> new ChunkRequest.Put(number, name, bytes)));
            }
            for (ChunkConnection.PendingReply each : uploads) {
                each.answer();
            }
            return names;
        });
        ready.clear();
    }

    /**
     * Uploads the remaining data and returns the reference to the blob, which is then completely on the host's disk.
     */
    public BlobReference finish() throws IOException {
        if (filled > 0) {
            finishChunk();
        }
        uploadMissing();
        ChunkHash only = first == null ? ChunkHash.of(new byte[0]) : first;
        return new BlobReference(length, list == null ? only : list.finish().root());
    }

    /** Releases the connection. A blob on which {@link #finish} was not called is abandoned. */
    @Override
    public void close() {
        if (line != null) {
            line.close();
        }
    }
}
