package org.gridspace.vocabulary;

import java.util.List;
import org.gridspace.entry.EnumRanks;
import org.gridspace.entry.Numbers;
import org.jspecify.annotations.Nullable;

/**
 * Maps the values of a field to bytes that sort as Java sorts the values, where their own bytes may not. Immutable.
 *
 * @param constants the order of an enum, or null for numbers
 */
public record SortKey(@Nullable EnumRanks constants) {
    /** Returns the key for the order of a field, or null if its values need none. */
    public static @Nullable SortKey of(String typeName, int field, List<Condition> conditions) {
        if (Numbers.isNumeric(typeName)) {
            return new SortKey(null);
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
        return constants == null ? null : new SortKey(constants);
    }

    /** Returns the bytes by which a value sorts. */
    public byte[] apply(byte[] value) {
        return constants == null ? Numbers.sortKey(value) : constants.sortKey(value);
    }
}
