package org.gridspace.vocabulary;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * What a piece of something large is called: the SHA-256 of its bytes, the first eight in {@code a}. Whoever gets a piece checks its name, whoever it comes from.
 */
public record PieceName(long a, long b, long c, long d) {
    /** How long a name is. */
    public static final int BYTES = 32;

    /** The name of these bytes. */
    public static PieceName of(byte[] bytes) {
        return of(bytes, 0, bytes.length);
    }

    /** The name of some of these bytes. */
    public static PieceName of(byte[] bytes, int offset, int length) {
        MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
        digest.update(bytes, offset, length);
        return read(ByteBuffer.wrap(digest.digest()));
    }

    /** The next name in a list of them. */
    public static PieceName read(ByteBuffer from) {
        return new PieceName(from.getLong(), from.getLong(), from.getLong(), from.getLong());
    }

    /**
     * What {@link #toString} says.
     *
     * @throws IllegalArgumentException if it isn't that
     */
    public static PieceName parse(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);
        if (bytes.length != BYTES) {
            throw new IllegalArgumentException("not a SHA-256: " + hex);
        }
        return read(ByteBuffer.wrap(bytes));
    }

    /** Appends it to a list. */
    public void write(ByteBuffer to) {
        to.putLong(a).putLong(b).putLong(c).putLong(d);
    }

    /** 64 lower case hexadecimal digits. */
    @Override
    public String toString() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        write(bytes);
        return HexFormat.of().formatHex(bytes.array());
    }
}
