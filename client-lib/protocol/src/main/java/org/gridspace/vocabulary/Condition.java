package org.gridspace.vocabulary;

import java.util.List;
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

    /** Returns whether this condition only orders the matches, and excludes none. */
    public boolean isOrder() {
        return comparison == Comparison.ORDER;
    }
}
