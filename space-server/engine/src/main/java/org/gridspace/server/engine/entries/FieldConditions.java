package org.gridspace.server.engine.entries;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.vocabulary.ValueTest;
import org.jspecify.annotations.Nullable;

/** A template's conditions other than equality, such as ranges, prepared for evaluation. Immutable. */
final class FieldConditions {
    /** The empty set of conditions. */
    static final FieldConditions NONE = new FieldConditions(List.of(), null);

    /** Accounted size of a stored condition, in addition to the bytes of its value. */
    static final int OVERHEAD_BYTES = 64;

    private final List<Condition> inTemplateOrder;
    private final Condition[] byField;
    private final ValueTest @Nullable [] byValue; // one for each of byField
    private final @Nullable FieldRange range;

    private FieldConditions(List<Condition> conditions, @Nullable TypeNode type) {
        inTemplateOrder = conditions;
        byField = conditions.stream().filter(condition -> !condition.isOrder()).toArray(Condition[]::new);
        Arrays.sort(byField, Comparator.comparingInt(Condition::field));
        byValue = type == null
                ? null
                : Arrays.stream(byField)
                        .map(each -> new ValueTest(type.fieldType(each.field()), each.value()))
                        .toArray(ValueTest[]::new);
        range = type == null ? FieldRange.of(conditions) : FieldRange.byValue(conditions, type);
    }

    /** @param byValueIn the template's type if it compares by value, and otherwise null */
    static FieldConditions of(List<Condition> conditions, @Nullable TypeNode byValueIn) {
        return conditions.isEmpty() ? NONE : new FieldConditions(conditions, byValueIn);
    }

    /** Returns the conditions in their original order, on which {@link #range} depends. */
    List<Condition> inTemplateOrder() {
        return inTemplateOrder;
    }

    /** Returns the range that determines the order of matches, or null if matches are ordered by age. */
    @Nullable
    FieldRange range() {
        return range;
    }

    long bytes() {
        long bytes = 0;
        for (Condition condition : inTemplateOrder) {
            bytes += OVERHEAD_BYTES + condition.value().length;
        }
        return bytes;
    }

    /** Returns whether an entry meets all conditions. The entry must be of a matching type. */
    boolean areMetBy(TypeNode type, byte[] entry) {
        int field = 0;
        int at = 0;
        for (int i = 0; i < byField.length; i++) {
            Condition condition = byField[i];
            for (; field < condition.field(); field++) {
                at = PackedFields.next(entry, at);
            }
            int start = PackedFields.valueStart(entry, at);
            int end = PackedFields.next(entry, at);
            if (start < 0
                    || !(byValue == null
                            ? isMet(condition, type, entry, start, end)
                            : byValue[i].isMet(condition.comparison(), entry, start, end))) {
                return false;
            }
        }
        return true;
    }

    private static boolean isMet(Condition condition, TypeNode type, byte[] entry, int start, int end) {
        byte[] value = condition.value();
        return condition.comparison().isMet(entry, start, end, value)
                && !(condition.comparison() == Comparison.NOT_EQUAL
                        && type.matchesByName(entry, start, end, value, 0, value.length));
    }
}
