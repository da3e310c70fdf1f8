package org.gridspace.cli.command.entry;

import java.util.ArrayList;
import java.util.List;
import org.gridspace.admin.entry.EntryBrowser;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.client.argument.PackedTemplate;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Filter;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.jspecify.annotations.Nullable;

/**
 * A command's conditions, encoded for the fields of one entry type. Immutable.
 *
 * @param tests one test per condition, in the same order
 */
record TypedConditions(EntryType type, List<Filter.Test> tests) {
    /** @throws IllegalArgumentException if the type lacks a field, or a field does not allow its value or comparison */
    static TypedConditions of(EntryType type, ConditionArguments wanted) {
        String mismatch = KnownEntryTypes.mismatch(type, wanted.fields());
        if (!mismatch.isEmpty()) {
            throw new IllegalArgumentException(mismatch);
        }
        List<Filter.Test> tests = new ArrayList<>();
        for (EntryBrowser.FieldCondition each : wanted.conditions()) {
            try {
                tests.add(EntryBrowser.test(each, List.of(type)));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("field '" + each.field() + "': " + e.getMessage(), e);
            }
        }
        return new TypedConditions(type, List.copyOf(tests));
    }

    /** Returns the declared classes of those fields that the type has. A primitive type counts as its wrapper. */
    static List<String> fieldClasses(EntryType type, List<FieldArgument> fields) {
        return fields.stream()
                .mapToInt(field -> field.positionIn(type))
                .filter(position -> position >= 0)
                .mapToObj(position -> type.fields().get(position).typeName())
                .map(declared -> FieldValueTextConverter.className(declared).orElse(declared))
                .toList();
    }

    /**
     * Returns the template.
     *
     * @param isByValue false to apply it only to the versions in which the fields have the same types
     */
    PackedTemplate template(boolean isByValue) {
        List<String> names = type.fields().stream().map(EntryType.Field::name).toList();
        byte[] @Nullable [] values = new byte[names.size()][];
        List<Condition> others = new ArrayList<>();
        for (Filter.Test test : tests) {
            int index = names.lastIndexOf(test.field());
            switch (test.comparison()) {
                case IS -> values[index] = test.value();
                case IS_NOT -> others.add(new Condition(index, Comparison.NOT_EQUAL, test.value()));
                default ->
                    others.add(new Condition(
                            index, Comparison.valueOf(test.comparison().name()), test.value()));
            }
        }
        return UsageErrors.validate(
                () -> new PackedTemplate(new PackedEntry(type, PackedFields.pack(values)), others, isByValue));
    }
}
