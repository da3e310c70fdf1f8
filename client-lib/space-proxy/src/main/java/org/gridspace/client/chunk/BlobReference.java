package org.gridspace.client.chunk;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.disk.PathFingerprint;
import org.gridspace.vocabulary.ChunkHash;
import org.gridspace.wire.WireLimits;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a blob that is stored as chunks, with everything needed to retrieve it. Blobs with equal content are
 * stored once and have equal references.
 *
 * @param length the length of the blob in bytes
 * @param root the hash of the blob's only chunk. A longer blob has a list of chunk hashes that is itself stored as a
 *     blob; this is then the root of that list
 */
public record BlobReference(long length, ChunkHash root) {
    static final int CHUNK_BYTES = WireLimits.CHUNK_BYTES;
    private static final Pattern TEXT_FORM = Pattern.compile("/(\\d{1,18})/([0-9a-f]{64})");

    /** Checks that the length is not negative. */
    public BlobReference {
        if (length < 0) {
            throw new IllegalArgumentException("the length of a blob must not be negative: " + length);
        }
    }

    boolean isSingleChunk() {
        return length <= CHUNK_BYTES;
    }

    /** Returns the number of data chunks, not counting those of chunk lists. */
    public long chunkCount() {
        return length / CHUNK_BYTES + (length % CHUNK_BYTES == 0 ? 0 : 1);
    }

    /** Returns the blob that holds the concatenated chunk names. Valid only if there is more than one chunk. */
    BlobReference list() {
        return new BlobReference(chunkCount() * ChunkHash.BYTES, root);
    }

    /** Encodes this reference for storing in an entry. */
    public byte[] toByteArray() {
        ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES + ChunkHash.BYTES).putLong(length);
        root.write(bytes);
        return bytes.array();
    }

    /**
     * Decodes the result of {@link #toByteArray}.
     *
     * @throws IllegalArgumentException if the array has the wrong length
     */
    public static BlobReference of(byte[] bytes) {
        if (bytes.length != Long.BYTES + ChunkHash.BYTES) {
            throw new IllegalArgumentException(
                    "an encoded blob reference has the wrong length: " + bytes.length + " bytes");
        }
        ByteBuffer from = ByteBuffer.wrap(bytes);
        return new BlobReference(from.getLong(), ChunkHash.read(from));
    }

    /** Returns a name for the current state of local files. No blob is stored under this name. */
    public static BlobReference ofState(PathFingerprint files) {
        return new BlobReference(files.bytes(), ChunkHash.of(files.text().getBytes(StandardCharsets.UTF_8)));
    }

    /** Parses the result of {@link #toString}, or returns null if the text has another format. */
    public static @Nullable BlobReference parse(String text) {
        Matcher named = TEXT_FORM.matcher(text);
        return named.matches()
                ? new BlobReference(Long.parseLong(named.group(1)), ChunkHash.parse(named.group(2)))
                : null;
    }

    /** Returns {@code /LENGTH/ROOT}, a form that is not used for file names. */
    @Override
    public String toString() {
        return "/" + length + "/" + root;
    }
}
