package org.gridspace.server.engine.entries;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.gridspace.entry.PackedFields;
import org.gridspace.vocabulary.Condition;
import org.jspecify.annotations.Nullable;

/** What a template demands of fields beside equality, made ready for comparing. Immutable. */
final class Conditions {
    /** Nothing is demanded. */
    static final Conditions NONE = new Conditions(List.of());

    /** What a condition costs while it is kept, beside its own bytes. */
    static final int OVERHEAD_BYTES = 64;

    private final List<Condition> asDemanded;
    private final Condition[] byField;
    private final @Nullable Range range;

    private Conditions(List<Condition> conditions) {
        asDemanded = conditions;
        byField = conditions.toArray(Condition[]::new);
        Arrays.sort(byField, Comparator.comparingInt(Condition::field));
        range = Range.of(conditions);
    }

    static Conditions of(List<Condition> conditions) {
        return conditions.isEmpty() ? NONE : new Conditions(conditions);
    }

    /** As they stood in the template: the first range decides what comes first. */
    List<Condition> asDemanded() {
        return asDemanded;
    }

    /** The range that decides which entry comes first, or null if age does. */
    @Nullable
    Range range() {
        return range;
    }

    long bytes() {
        long bytes = 0;
        for (Condition condition : byField) {
            bytes += OVERHEAD_BYTES + condition.value().length;
        }
        return bytes;
    }

    /** Whether an entry, whose type is known to fit, meets all. */
    boolean areMetBy(byte[] entry) {
        int field = 0;
        int at = 0;
        for (Condition condition : byField) {
            for (; field < condition.field(); field++) {
                at = PackedFields.next(entry, at);
            }
            int start = PackedFields.valueStart(entry, at);
            if (start < 0
                    || !condition.comparison().isMet(entry, start, PackedFields.next(entry, at), condition.value())) {
                return false;
            }
        }
        return true;
    }
}
