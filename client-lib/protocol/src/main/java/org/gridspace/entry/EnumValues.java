package org.gridspace.entry;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Compares field values that are enum constants. Such a value consists of the tag, a zero byte, the class name, a zero
 * byte, the ordinal and the constant's name. The ordinal changes when constants are inserted or reordered, so a space
 * ignores it in tests for equality. The methods accept any bytes, and their results are part of the engine's behavior.
 */
public final class EnumValues {
    /** The first byte of an encoded enum constant. */
    public static final int TAG = 0x12;

    /** The size of the ordinal. */
    public static final int ORDINAL_BYTES = 2;

    /** The ordinal of a constant that was entered by name, without its class. It sorts after all other constants. */
    public static final int UNKNOWN_ORDINAL = 0xffff;

    /** The first feature level, and protocol version, at which a space ignores the ordinal. */
    public static final int MATCHED_BY_NAME_SINCE = 6;

    private EnumValues() {}

    /** Returns the offset of the ordinal in the value from {@code start} to {@code end}, or -1 if it is no constant. */
    public static int ordinalOffset(byte[] bytes, int start, int end) {
        if (end - start < 2 || bytes[start] != TAG || bytes[start + 1] != 0) {
            return -1;
        }
        for (int at = start + 2; at + ORDINAL_BYTES + 1 < end; at++) {
            if (bytes[at] == 0) {
                return at + 1;
            }
        }
        return -1;
    }

    /** Returns whether a value is a constant. */
    public static boolean isConstant(byte[] value) {
        return ordinalOffset(value, 0, value.length) >= 0;
    }

    /** Returns whether a value is a constant with its true ordinal. */
    public static boolean hasOrdinal(byte[] value) {
        int at = ordinalOffset(value, 0, value.length);
        return at >= 0 && Short.toUnsignedInt(ByteBuffer.wrap(value).getShort(at)) != UNKNOWN_ORDINAL;
    }

    /** Returns whether two values are constants with the same class and name. */
    public static boolean areSameConstant(byte[] one, int start, int end, byte[] other, int otherStart, int otherEnd) {
        int ordinal = end - start == otherEnd - otherStart ? ordinalOffset(one, start, end) : -1;
        if (ordinal < 0) {
            return false;
        }
        int otherOrdinal = otherStart + ordinal - start;
        return Arrays.equals(one, ordinal + ORDINAL_BYTES, end, other, otherOrdinal + ORDINAL_BYTES, otherEnd)
                && Arrays.equals(one, start, ordinal, other, otherStart, otherOrdinal);
    }
}
