package org.gridspace.vocabulary;

import java.util.Arrays;

/**
 * An operator that compares a field with a value. Encoded values are compared lexicographically as unsigned bytes,
 * which works because the encoding of comparable values preserves their order. A null field satisfies only
 * {@link #ORDER}. The ordinal is sent and stored, so only append constants.
 */
public enum Comparison {
    /** The field has a different value, of any type. */
    NOT_EQUAL,
    /** The field is less than the value. */
    LESS,
    /** The field is less than or equal to the value. */
    AT_MOST,
    /** The field is greater than the value. */
    GREATER,
    /** The field is greater than or equal to the value. */
    AT_LEAST,
    /**
     * Always satisfied. Matches are ordered by the field instead of by a range, with null fields last. The value is empty,
     * or has what a {@link SortKey} needs.
     */
    ORDER;

    /** The first protocol version with {@link #ORDER}. */
    public static final int ORDER_SINCE = 6;

    /**
     * Returns whether the value in {@code fields} from {@code start} to {@code end} satisfies this comparison with
     * {@code other}.
     */
    public boolean isMet(byte[] fields, int start, int end, byte[] other) {
        if (this == ORDER) {
            return true;
        } else if (this == NOT_EQUAL) {
            return !Arrays.equals(fields, start, end, other, 0, other.length);
        }
        if (start == end || other.length == 0 || fields[start] != other[0]) {
            return false; // values of different kinds are not ordered
        }
        return accepts(Arrays.compareUnsigned(fields, start, end, other, 0, other.length));
    }

    /** Returns whether a result of {@code compareTo} satisfies this comparison. */
    public boolean accepts(int order) {
        return switch (this) {
            case NOT_EQUAL -> order != 0;
            case LESS -> order < 0;
            case AT_MOST -> order <= 0;
            case GREATER -> order > 0;
            case AT_LEAST -> order >= 0;
            case ORDER -> true;
        };
    }
}
