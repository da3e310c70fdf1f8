package org.gridspace.codec;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Date;
import java.util.Set;
import java.util.UUID;

/**
 * Computes the encoded lower and upper bounds of a range condition, so that comparing bytes gives the same result as
 * {@code compareTo}. The decimals 1.0 and 1.00 compare as equal, but their encodings differ in the trailing scale
 * bytes, so a range that starts or ends at one of them must include every scale. Stateless.
 */
public final class ValueBounds {
    private static final int SCALE_BYTES = 4;
    private static final byte MIN_BYTE = 0;
    private static final byte MAX_BYTE = (byte) 0xff;
    private static final Set<Class<?>> ORDERED_CLASSES = Set.of(
            Byte.class,
            Short.class,
            Character.class,
            Integer.class,
            Long.class,
            Float.class,
            Double.class,
            BigInteger.class,
            BigDecimal.class,
            String.class,
            UUID.class,
            Date.class,
            Instant.class,
            Duration.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            Year.class,
            YearMonth.class);

    private ValueBounds() {}

    /** Returns whether the encodings of a class's values sort in {@code compareTo} order. Primitives must be boxed. */
    public static boolean isOrdered(Class<?> type) {
        return type.isEnum() || ORDERED_CLASSES.contains(type);
    }

    /** Returns a lower bound for the encodings of all equal values, for use with {@code <} and {@code >=}. */
    public static byte[] lowerBound(byte[] encoded) {
        return withScale(encoded, MIN_BYTE);
    }

    /** Returns an upper bound for the encodings of all equal values, for use with {@code <=} and {@code >}. */
    public static byte[] upperBound(byte[] encoded) {
        return withScale(encoded, MAX_BYTE);
    }

    private static byte[] withScale(byte[] encoded, byte each) {
        if (encoded[0] != TypeTag.BIG_DECIMAL) {
            return encoded;
        }
        byte[] bound = encoded.clone();
        Arrays.fill(bound, bound.length - SCALE_BYTES, bound.length, each);
        return bound;
    }

    /**
     * Converts a bound back to the encoding of its value, with the smallest possible non-negative scale. Returns any
     * other encoding unchanged.
     */
    static byte[] value(byte[] encoded) throws UnreadableValue {
        int end = encoded.length - SCALE_BYTES;
        if (end < 2 || encoded[0] != TypeTag.BIG_DECIMAL || !isBound(encoded, end)) {
            return encoded;
        }
        var in = new ValueReader(encoded, new ClassResolver(new AllowList(null), null));
        in.readByte();
        long scale = ScalarCodecs.leastScale(in, end);
        try (var out = new ValueWriter(EncoderSelector::of)) {
            out.writeBytes(encoded, 0, end);
            out.putInt((int) Math.max(0, Math.min(scale, Integer.MAX_VALUE)));
            return out.toBytes();
        }
    }

    private static boolean isBound(byte[] encoded, int end) {
        for (int i = end; i < encoded.length; i++) {
            if (encoded[i] != encoded[end] || encoded[i] != MIN_BYTE && encoded[i] != MAX_BYTE) {
                return false;
            }
        }
        return true;
    }
}
