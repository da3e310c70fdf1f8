package org.gridspace.vocabulary;

import java.util.List;
import org.gridspace.entry.WholeNumbers;
import org.jspecify.annotations.Nullable;

/**
 * A template's condition on one field, for comparisons other than equality.
 *
 * @param field the index of the field in its type
 * @param comparison the comparison operator
 * @param value the encoded value to compare with; a value of a different type satisfies only
 *     {@link Comparison#NOT_EQUAL}
 */
public record Condition(int field, Comparison comparison, byte[] value) {
    /** Returns the condition that orders matches by a field. */
    public static Condition orderBy(int field) {
        return new Condition(field, Comparison.ORDER, new byte[0]);
    }

    /** Returns the first of the conditions that is an order, or null if there is none. */
    public static @Nullable Condition firstOrder(List<Condition> conditions) {
        for (int i = 0; i < conditions.size(); i++) {
            if (conditions.get(i).isOrder()) {
                return conditions.get(i);
            }
        }
        return null;
    }

    /**
     * Returns the condition that selects the same {@linkplain WholeNumbers whole numbers} among values of the given width.
     * Returns this condition if the width is 0, or if its value is not a whole number.
     */
    public Condition forWidth(int width) {
        if (width == 0 || isOrder() || WholeNumbers.widthOf(value) == 0) {
            return this;
        }
        byte[] nearest = WholeNumbers.encodeNearest(WholeNumbers.decode(value), width);
        int excess = WholeNumbers.compare(value, nearest);
        if (excess == 0) {
            return new Condition(field, comparison, nearest);
        }
        return switch (comparison) { // every number of the width is on one side of the value
            case LESS, AT_MOST -> new Condition(field, excess > 0 ? Comparison.AT_MOST : Comparison.LESS, nearest);
            case GREATER, AT_LEAST ->
                new Condition(field, excess > 0 ? Comparison.GREATER : Comparison.AT_LEAST, nearest);
            case NOT_EQUAL, ORDER -> this;
        };
    }

    /** Returns whether this condition only orders the matches, and excludes none. */
    public boolean isOrder() {
        return comparison == Comparison.ORDER;
    }
}
