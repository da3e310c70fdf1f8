package org.gridspace.vocabulary;

import java.util.Arrays;

/**
 * How a field is compared with a value, byte by byte as unsigned numbers, a shorter one before a longer one that begins with it: the
 * encoding of comparable values preserves their order. A null field meets none. The ordinal travels and is stored: append only.
 */
public enum Comparison {
    /** Another value of any type. */
    NOT_EQUAL,
    /** Less. */
    LESS,
    /** Less or equal. */
    AT_MOST,
    /** Greater. */
    GREATER,
    /** Greater or equal. */
    AT_LEAST;

    /** Whether the value that stands in {@code fields} from {@code start} to {@code end} compares so with another one. */
    public boolean isMet(byte[] fields, int start, int end, byte[] other) {
        if (this == NOT_EQUAL) {
            return !Arrays.equals(fields, start, end, other, 0, other.length);
        }
        if (start == end || other.length == 0 || fields[start] != other[0]) {
            return false; // values of different kinds have no order
        }
        int order = Arrays.compareUnsigned(fields, start, end, other, 0, other.length);
        return switch (this) {
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
        };
    }
}
