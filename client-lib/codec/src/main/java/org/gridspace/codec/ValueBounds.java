package org.gridspace.codec;

import java.util.Arrays;

/**
 * Bounds for comparing encoded values as {@code compareTo} compares what they encode. It calls the decimals 1.0 and 1.00 equal, whose
 * encodings differ in their last bytes, the scale: a range that is to begin or end with one of them must take in all. Static functions.
 */
public final class ValueBounds {
    private static final int SCALE_BYTES = 4;
    private static final byte LEAST = 0;
    private static final byte MOST = (byte) 0xff;

    private ValueBounds() {}

    /** Bytes that no encoding of an equal value lies below; for {@code <} and {@code >=}. */
    public static byte[] least(byte[] encoded) {
        return withScale(encoded, LEAST);
    }

    /** Bytes that no encoding of an equal value lies above; for {@code <=} and {@code >}. */
    public static byte[] most(byte[] encoded) {
        return withScale(encoded, MOST);
    }

    private static byte[] withScale(byte[] encoded, byte each) {
        if (encoded[0] != Tag.BIG_DECIMAL) {
            return encoded;
        }
        byte[] bound = encoded.clone();
        Arrays.fill(bound, bound.length - SCALE_BYTES, bound.length, each);
        return bound;
    }

    /** The value that a bound was made for, in its plainest form; anything else as it is. */
    static byte[] value(byte[] encoded) throws UnreadableValue {
        int end = encoded.length - SCALE_BYTES;
        if (end < 2 || encoded[0] != Tag.BIG_DECIMAL || !isBound(encoded, end)) {
            return encoded;
        }
        var in = new ValueReader(encoded, new ClassSource(new AllowList(null), null));
        in.readByte();
        long scale = ScalarForms.leastScale(in, end);
        try (var out = new ValueWriter(ClassForms::of)) {
            out.writeBytes(encoded, 0, end);
            out.putInt((int) Math.max(0, Math.min(scale, Integer.MAX_VALUE)));
            return out.toBytes();
        }
    }

    private static boolean isBound(byte[] encoded, int end) {
        for (int i = end; i < encoded.length; i++) {
            if (encoded[i] != encoded[end] || encoded[i] != LEAST && encoded[i] != MOST) {
                return false;
            }
        }
        return true;
    }
}
