package org.gridspace.entry;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Converts between the encodings of {@code byte}, {@code short}, {@code int} and {@code long}, so that a space can compare
 * a field whose <em>width</em>, the number of its bytes, differs between the versions of a class. Such a value consists of
 * a tag and the number in big-endian order, with the sign bit flipped. The methods accept any bytes, and their results are
 * part of the engine's behavior.
 */
public final class WholeNumbers {
    /** The first feature level, and protocol version, with {@link EntryType#ANY_WIDTH}. */
    public static final int COMPARED_BY_VALUE_SINCE = 8;

    /** The first byte of an encoded {@code byte}. */
    public static final int BYTE_TAG = 0x04;
    /** The first byte of an encoded {@code short}. */
    public static final int SHORT_TAG = 0x05;
    /** The first byte of an encoded {@code int}. */
    public static final int INT_TAG = 0x07;
    /** The first byte of an encoded {@code long}. */
    public static final int LONG_TAG = 0x08;

    private WholeNumbers() {}

    /** Returns the width of a primitive type or its wrapper, or 0 if it is not a type of whole numbers. */
    public static int widthOf(String typeName) {
        return switch (typeName) {
            case "byte", "java.lang.Byte" -> Byte.BYTES;
            case "short", "java.lang.Short" -> Short.BYTES;
            case "int", "java.lang.Integer" -> Integer.BYTES;
            case "long", "java.lang.Long" -> Long.BYTES;
            default -> 0;
        };
    }

    /** Returns the width of an encoded value, or 0 if it is not a whole number. */
    public static int widthOf(byte[] value) {
        int width = value.length - 1;
        return width > 0 && width <= Long.BYTES && Integer.bitCount(width) == 1 && value[0] == tagOf(width) ? width : 0;
    }

    /** Decodes a value that is a whole number. */
    public static long decode(byte[] value) {
        long number = (byte) (value[1] ^ 0x80);
        for (int i = 2; i < value.length; i++) {
            number = number << Byte.SIZE | (value[i] & 0xff);
        }
        return number;
    }

    /** Encodes a number, or the nearest one that the width can hold. */
    public static byte[] encodeNearest(long number, int width) {
        long greatest = Long.MAX_VALUE >> (Long.SIZE - width * Byte.SIZE);
        long rest = Math.max(~greatest, Math.min(greatest, number));
        byte[] value = new byte[1 + width];
        for (int i = width; i > 0; i--) {
            value[i] = (byte) rest;
            rest >>= Byte.SIZE;
        }
        value[0] = (byte) tagOf(width);
        value[1] ^= (byte) 0x80;
        return value;
    }

    /** Returns the equal number of the given width, or null if there is none or the value is not a whole number. */
    public static byte @Nullable [] resize(byte[] value, int width) {
        if (widthOf(value) == 0) {
            return null;
        }
        byte[] nearest = encodeNearest(decode(value), width);
        return decode(nearest) == decode(value) ? nearest : null;
    }

    /** Returns a whole number as a {@code long}, and any other value unchanged. */
    public static byte[] widen(byte[] value) {
        return widthOf(value) == 0 ? value : encodeNearest(decode(value), Long.BYTES);
    }

    /** Compares two values as a space orders them, except that whole numbers count as {@code long}s. */
    public static int compare(byte[] one, byte[] other) {
        return Arrays.compareUnsigned(widen(one), widen(other));
    }

    private static int tagOf(int width) {
        return switch (width) {
            case Byte.BYTES -> BYTE_TAG;
            case Short.BYTES -> SHORT_TAG;
            case Integer.BYTES -> INT_TAG;
            default -> LONG_TAG;
        };
    }
}
