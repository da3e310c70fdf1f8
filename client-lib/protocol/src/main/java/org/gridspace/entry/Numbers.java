package org.gridspace.entry;

import java.nio.ByteBuffer;
import java.util.Set;

/**
 * Compares encoded primitive numbers by their values, whatever their types are. The methods accept any bytes, and their results
 * are part of the engine's behavior.
 */
public final class Numbers {
    /** The first byte of an encoded {@code float}. */
    public static final int FLOAT_TAG = 0x09;
    /** The first byte of an encoded {@code double}. */
    public static final int DOUBLE_TAG = 0x0a;

    private static final Set<String> FLOATING = Set.of("float", "double", "java.lang.Float", "java.lang.Double");

    private Numbers() {}

    /** Returns whether a type is a primitive type of numbers, or its wrapper. */
    public static boolean isNumeric(String typeName) {
        return WholeNumbers.widthOf(typeName) != 0 || FLOATING.contains(typeName);
    }

    /** Returns the size of a value with the given first byte, or 0 if such a value is not a number. */
    static int sizeOf(int tag) {
        return switch (tag) {
            case WholeNumbers.BYTE_TAG -> 1 + Byte.BYTES;
            case WholeNumbers.SHORT_TAG -> 1 + Short.BYTES;
            case WholeNumbers.INT_TAG, FLOAT_TAG -> 1 + Integer.BYTES;
            case WholeNumbers.LONG_TAG, DOUBLE_TAG -> 1 + Long.BYTES;
            default -> 0;
        };
    }

    /** Returns whether the value from {@code start} to {@code end} is a number. */
    public static boolean isNumber(byte[] bytes, int start, int end) {
        return end > start && sizeOf(bytes[start]) == end - start;
    }

    /** Returns the greatest {@code double} that is not above the number at an offset. */
    public static double floor(byte[] bytes, int start) {
        long raw = signed(bytes, start);
        if (bytes[start] == FLOAT_TAG) {
            return Float.intBitsToFloat((int) (raw < 0 ? raw ^ Integer.MAX_VALUE : raw));
        } else if (bytes[start] == DOUBLE_TAG) {
            return Double.longBitsToDouble(raw < 0 ? raw ^ Long.MAX_VALUE : raw);
        }
        double nearest = (double) raw;
        return nearest == 0x1p63 || (long) nearest > raw ? Math.nextDown(nearest) : nearest;
    }

    /** Returns by how much the number at an offset exceeds its {@link #floor}, which is less than 1,024. */
    private static int excess(byte[] bytes, int start) {
        return bytes[start] == WholeNumbers.LONG_TAG ? (int) (signed(bytes, start) - (long) floor(bytes, start)) : 0;
    }

    private static long signed(byte[] bytes, int start) {
        long number = (byte) (bytes[start + 1] ^ 0x80);
        for (int i = 2; i < sizeOf(bytes[start]); i++) {
            number = number << Byte.SIZE | (bytes[start + i] & 0xff);
        }
        return number;
    }

    /** Compares two numbers. Both zeros are equal, and NaN is equal to itself and above all others. */
    public static int compare(byte[] one, int start, byte[] other, int otherStart) {
        int order = Double.compare(floor(one, start) + 0.0, floor(other, otherStart) + 0.0);
        return order != 0 ? order : Integer.compare(excess(one, start), excess(other, otherStart));
    }

    /** Returns bits that are the same for all numbers that {@linkplain #compare compare} as equal. */
    public static long hash(byte[] bytes, int start) {
        return Double.doubleToLongBits(floor(bytes, start) + 0.0) + 31L * excess(bytes, start) * Integer.MAX_VALUE;
    }

    /** Returns bytes that sort as {@link #compare} does, or the value itself if it is not a number. */
    public static byte[] sortKey(byte[] value) {
        if (!isNumber(value, 0, value.length)) {
            return value;
        }
        long bits = Double.doubleToLongBits(floor(value, 0) + 0.0);
        int excess = excess(value, 0);
        var key = ByteBuffer.allocate(1 + Long.BYTES + (excess == 0 ? 0 : Short.BYTES));
        key.put((byte) DOUBLE_TAG).putLong(bits ^ (bits >> 63 | Long.MIN_VALUE));
        return (excess == 0 ? key : key.putShort((short) excess)).array();
    }
}
