package org.gridspace.server.engine.entries;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.gridspace.entry.EnumValues;
import org.gridspace.entry.FieldMapping;
import org.gridspace.entry.PackedFields;
import org.gridspace.entry.WholeNumbers;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.vocabulary.Condition;
import org.jspecify.annotations.Nullable;

/**
 * A template, and the field whose values divide its matches into groups. Queries that compare as equal have the same groups.
 *
 * @param field the index of the field in the template's type
 * @param limit the number of a group's entries that may be held at a time
 */
record GroupQuery(CompiledTemplate pattern, int field, int limit) implements Comparable<GroupQuery> {
    private static final Comparator<Condition> CONDITIONS = Comparator.comparingInt(Condition::field)
            .thenComparing(Condition::comparison)
            .thenComparing(Condition::value, Arrays::compare);

    @Override
    public int compareTo(GroupQuery other) {
        List<Condition> mine = pattern.conditions().inTemplateOrder();
        List<Condition> theirs = other.pattern.conditions().inTemplateOrder();
        int order = Integer.compare(pattern.type().id(), other.pattern.type().id());
        order = order != 0 ? order : Integer.compare(field, other.field);
        order = order != 0 ? order : Integer.compare(limit, other.limit);
        order = order != 0 ? order : Boolean.compare(pattern.anyVersion(), other.pattern.anyVersion());
        order = order != 0 ? order : Boolean.compare(pattern.anyWidth(), other.pattern.anyWidth());
        order = order != 0 ? order : Boolean.compare(pattern.isByValue(), other.pattern.isByValue());
        order = order != 0 ? order : Arrays.compare(pattern.fields(), other.pattern.fields());
        order = order != 0 ? order : Integer.compare(mine.size(), theirs.size());
        for (int i = 0; order == 0 && i < mine.size(); i++) {
            order = CONDITIONS.compare(mine.get(i), theirs.get(i));
        }
        return order;
    }

    String fieldName() {
        return pattern.type().fieldName(field);
    }

    /**
     * Returns the index of the field in the type of a matching entry, or -1 if that type lacks the field. A whole number of
     * another width counts even if the template does not ask for that, so that earlier programs respect the groups too.
     */
    int fieldIn(TypeNode type) {
        int index = pattern.fieldIndexIn(field, type);
        for (TypeNode node = type; index < 0 && node != null && type.groupsByValue(); node = node.parent()) {
            if (node.type().isVersionOf(pattern.type().type())) {
                return FieldMapping.of(node.type(), pattern.type().type(), FeatureLevel.GROUPS_BY_VALUE)
                        .sourceIndex(field);
            }
        }
        return index;
    }

    /**
     * Returns an entry's value in a field, or null if it has none. An enum constant counts by its name, and a whole number
     * as a {@code long}.
     *
     * @param index the index of the field in the entry's type, or -1 if that type lacks the field
     */
    static byte @Nullable [] keyOf(TypeNode type, byte[] fields, int index) {
        int at = 0;
        for (int i = 0; i < index; i++) {
            at = PackedFields.next(fields, at);
        }
        int start = index < 0 ? -1 : PackedFields.valueStart(fields, at);
        if (start < 0) {
            return null;
        }
        byte[] value = Arrays.copyOfRange(fields, start, PackedFields.next(fields, at));
        int ordinal = EnumValues.ordinalOffset(value, 0, value.length);
        if (ordinal >= 0) {
            Arrays.fill(value, ordinal, ordinal + EnumValues.ORDINAL_BYTES, (byte) 0);
        }
        return type.groupsByValue() ? WholeNumbers.widen(value) : value;
    }
}
