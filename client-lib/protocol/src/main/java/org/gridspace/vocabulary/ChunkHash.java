package org.gridspace.vocabulary;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.gridspace.common.Sha256;

/**
 * The SHA-256 hash that identifies a chunk of a large value. The four components hold the 32 bytes of the hash in
 * order. Every receiver of a chunk verifies it against its hash, regardless of the sender.
 */
public record ChunkHash(long a, long b, long c, long d) {
    /** Length of a hash in bytes. */
    public static final int BYTES = 32;

    /** Computes the hash of the given bytes. */
    public static ChunkHash of(byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    /** Computes the hash of a range of the given bytes. */
    public static ChunkHash of(byte[] bytes, int offset, int length) {
        MessageDigest digest = Sha256.newDigest();
        digest.update(bytes, offset, length);
        return read(ByteBuffer.wrap(digest.digest()));
    }

    /** Reads the next hash from a buffer. */
    public static ChunkHash read(ByteBuffer from) {
        return new ChunkHash(from.getLong(), from.getLong(), from.getLong(), from.getLong());
    }

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if the text is not 64 hexadecimal digits
     */
    public static ChunkHash parse(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("not a SHA-256 hash: " + hex);
        }
        return read(ByteBuffer.wrap(bytes));
    }

    /** Appends this hash to a buffer. */
    public void write(ByteBuffer to) {
        to.putLong(a).putLong(b).putLong(c).putLong(d);
    }

    /** Returns the hash as 64 lowercase hexadecimal digits. */
    @Override
    public String toString() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        write(bytes);
        return HexFormat.of().formatHex(bytes.array());
    }
}
