package org.gridspace.vocabulary;

import java.nio.ByteBuffer;
import java.util.List;
import org.gridspace.entry.EnumRanks;
import org.gridspace.entry.Numbers;
import org.gridspace.entry.SqlDates;
import org.jspecify.annotations.Nullable;

/**
 * Maps the values of a field to bytes that sort as Java sorts the values, where their own bytes may not. Immutable.
 *
 * @param constants the order of an enum, or null for other values
 * @param zero the value that the program reads in place of a null or missing field, or null if it reads null
 */
public record SortKey(
        @Nullable EnumRanks constants, @Nullable ByteBuffer zero) {
    /** Returns the key for the order of a field, or null if its values need none. */
    public static @Nullable SortKey of(String typeName, int field, List<Condition> conditions) {
        Condition order = Condition.firstOrder(conditions);
        ByteBuffer zero = order != null && isPrimitive(order.value()) ? ByteBuffer.wrap(order.value()) : null;
        if (zero != null || Numbers.isNumeric(typeName) || typeName.equals(SqlDates.FIELD_TYPE)) {
            return new SortKey(null, zero);
        }
        EnumRanks constants = null;
        for (Condition each : conditions) {
            if (each.field() == field && each.comparison() != Comparison.NOT_EQUAL) {
                EnumRanks listed = EnumRanks.decode(each.value());
                if (listed != null) {
                    constants = constants == null ? listed : constants.alsoIn(listed);
                } else if (!each.isOrder()) {
                    return null;
                }
            }
        }
        return constants == null ? null : new SortKey(constants, null);
    }

    private static boolean isPrimitive(byte[] value) {
        return value.length > 0 && value.length <= 1 + Long.BYTES && EnumRanks.decode(value) == null;
    }

    /** Returns the bytes by which a value sorts. */
    public byte[] apply(byte[] value) {
        return constants == null ? Numbers.sortKey(SqlDates.sortKey(value)) : constants.sortKey(value);
    }

    /** Returns the bytes by which a null or missing field sorts, or null if it comes last. */
    public byte @Nullable [] ofNull() {
        return zero == null ? null : apply(zero.array());
    }
}
