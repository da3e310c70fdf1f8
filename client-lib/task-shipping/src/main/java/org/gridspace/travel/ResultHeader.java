package org.gridspace.travel;

import java.util.Arrays;

/**
 * The header that precedes the object graph of a result or exception. It consists of a magic number and 32 unused
 * bytes, which stored values and cached results also have. Stateless.
 */
public final class ResultHeader {
    /** The length of the header in bytes. */
    public static final int BYTES = 36;

    private static final byte[] MAGIC = {'G', 'R', 1, 0};

    private ResultHeader() {}

    /** Returns a new header. */
    public static byte[] blank() {
        return Arrays.copyOf(MAGIC, BYTES);
    }

    /** Returns whether a result starts with this header. */
    public static boolean isPresentIn(byte[] result) {
        return result.length >= BYTES && Arrays.equals(result, 0, MAGIC.length, MAGIC, 0, MAGIC.length);
    }
}
