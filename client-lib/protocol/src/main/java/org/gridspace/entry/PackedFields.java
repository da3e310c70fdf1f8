package org.gridspace.entry;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Packs the field values of an entry or template into one byte array. For each field of the {@link EntryType}, in
 * order, the array has an unsigned LEB128 header followed by the encoded value. The header is 0 for null (a wildcard in
 * a template) and otherwise the length of the encoded value plus one. Two values are equal exactly if these bytes are
 * equal.
 *
 * <p>All methods are static, and none retains or modifies the arrays passed to it.
 */
public final class PackedFields {
    /** Maximum size of a packed entry: 8 MiB. */
    public static final int MAX_BYTES = 8 << 20;

    private PackedFields() {}

    /** Packs encoded values in field order. A null value becomes a null field. */
    public static byte[] pack(byte[] @Nullable [] values) {
        long size = 0;
        for (byte @Nullable [] value : values) {
            size += value == null ? 1 : varintSize(value.length + 1) + (long) value.length;
        }
        byte[] packed = new byte[requireFits(size)];
        int at = 0;
        for (byte @Nullable [] value : values) {
            if (value == null) {
                packed[at++] = 0;
            } else {
                at = putVarint(packed, at, value.length + 1);
                System.arraycopy(value, 0, packed, at, value.length);
                at += value.length;
            }
        }
        return packed;
    }

    /**
     * Packs encoded values that are stored consecutively in {@code source}, starting at offset 0.
     *
     * @param ends the end offset of each value; an empty range means null, because every encoded value has at least one
     *     byte
     */
    public static byte[] pack(byte[] source, int[] ends) {
        long size = 0;
        int start = 0;
        for (int end : ends) {
            size += end == start ? 1 : varintSize(end - start + 1) + (long) (end - start);
            start = end;
        }
        byte[] packed = new byte[requireFits(size)];
        int at = 0;
        start = 0;
        for (int end : ends) {
            int length = end - start;
            at = putVarint(packed, at, length == 0 ? 0 : length + 1);
            System.arraycopy(source, start, packed, at, length);
            at += length;
            start = end;
        }
        return packed;
    }

    /**
     * Splits packed fields into their encoded values.
     *
     * @throws IllegalArgumentException if {@code packed} does not consist of exactly {@code count} well-formed fields
     */
    public static byte[] @Nullable [] unpack(byte[] packed, int count) {
        validate(packed, count);
        byte[] @Nullable [] values = new byte[count][];
        int at = 0;
        for (int i = 0; i < count; i++) {
            int start = valueStart(packed, at);
            int end = next(packed, at);
            values[i] = start < 0 ? null : Arrays.copyOfRange(packed, start, end);
            at = end;
        }
        return values;
    }

    /**
     * Validates packed fields from an untrusted source. The other methods of this class assume valid input.
     *
     * @throws IllegalArgumentException if {@code packed} does not consist of exactly {@code count} well-formed fields
     */
    public static void validate(byte[] packed, int count) {
        long at = 0;
        for (int i = 0; i < count; i++) {
            long value = 0;
            int shift = 0;
            int b;
            int width = 0;
            do {
                if (at >= packed.length || width == 5) {
                    throw malformed();
                }
                b = packed[(int) at++];
                value |= (long) (b & 0x7f) << shift;
                shift += 7;
                width++;
            } while (b < 0);
            if (width > 1 && b == 0) {
                throw malformed(); // require the shortest form, or equal values could have different bytes
            }
            at += Math.max(0, value - 1);
            if (at > packed.length) {
                throw malformed();
            }
        }
        if (at != packed.length) {
            throw malformed();
        }
    }

    /** Returns the offset of the field that follows the field at offset {@code at}. */
    public static int next(byte[] packed, int at) {
        int header = getVarint(packed, at);
        return header == 0 ? at + 1 : at + varintSize(header) + header - 1;
    }

    /**
     * Returns the offset of the value of the field at {@code at}, or -1 if the field is null. The value ends at
     * {@link #next}.
     */
    public static int valueStart(byte[] packed, int at) {
        int header = getVarint(packed, at);
        return header == 0 ? -1 : at + varintSize(header);
    }

    private static int getVarint(byte[] packed, int at) {
        int b = packed[at];
        if (b >= 0) {
            return b;
        }
        int value = b & 0x7f;
        int shift = 7;
        int position = at;
        do {
            b = packed[++position];
            value |= (b & 0x7f) << shift;
            shift += 7;
        } while (b < 0);
        return value;
    }

    private static int putVarint(byte[] packed, int at, int value) {
        int position = at;
        int rest = value;
        while (rest > 0x7f) {
            packed[position++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        packed[position++] = (byte) rest;
        return position;
    }

    private static int varintSize(int value) {
        return value == 0 ? 1 : (38 - Integer.numberOfLeadingZeros(value)) / 7;
    }

    private static int requireFits(long size) {
        if (size > MAX_BYTES) {
            throw new IllegalArgumentException("the entry has " + size + " bytes, but the maximum is " + MAX_BYTES
                    + "; split its data into several entries");
        }
        return (int) size;
    }

    private static IllegalArgumentException malformed() {
        return new IllegalArgumentException("the encoded fields of an entry are malformed");
    }
}
