package org.gridspace.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.client.PackedTemplate;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.entry.EntryType;
import org.gridspace.entry.PackedEntry;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Filter;
import org.gridspace.vocabulary.Comparison;
import org.gridspace.vocabulary.Condition;
import org.gridspace.webui.model.EntryBrowser;
import org.gridspace.webui.model.SpacePoller;
import org.jspecify.annotations.Nullable;

/**
 * Command-line arguments that select entries by their fields, such as {@code state=open} or {@code amount>=int:100}.
 * Immutable.
 *
 * @param conditions one condition per argument
 */
record ConditionArguments(List<EntryBrowser.FieldCondition> conditions) {
    /** The syntax of a condition, for help texts. */
    static final String SYNTAX = "Condition of the form field=[type:]value. Instead of =, a quoted condition can use"
            + " !=, <, <=, > or >=. If the type is omitted, the field's type is used.";

    private static final Pattern CONDITION = Pattern.compile("([^=!<>]+)(==|<>|!=|<=|>=|=|<|>)(.*)", Pattern.DOTALL);
    private static final Map<String, String> COMPARISONS =
            Map.of("=", "is", "!=", "is not", "<", "less", "<=", "at most", ">", "greater", ">=", "at least");

    /** Parses the arguments. A malformed one fails the command with exit code 2. */
    static ConditionArguments parse(List<String> arguments) {
        return new ConditionArguments(
                arguments.stream().map(ConditionArguments::condition).toList());
    }

    /** Checks that one template can hold the conditions, as far as that is possible without a space. */
    ConditionArguments forTemplate() {
        FieldArgument.distinct(conditions.stream()
                .filter(each -> each.comparison().equals("is"))
                .map(FieldArgument::of)
                .toList());
        return this;
    }

    /** Encodes the conditions for a class of a space. An invalid value fails the command with exit code 2. */
    Filter filter(SpacePoller space, String className) throws Exception {
        try {
            return FutureAwaiter.await(new EntryBrowser(space).filter(className, conditions));
        } catch (IllegalArgumentException e) {
            throw UsageErrors.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns a template for a version of the class that has the fields. A mistake fails the command with exit code 2. */
    PackedTemplate template(KnownEntryTypes known, String className, int spaceVersion) {
        EntryType type = known.withFields(
                className, conditions.stream().map(FieldArgument::of).toList());
        byte[] @Nullable [] values = new byte[type.fieldCount()][];
        List<Condition> others = new ArrayList<>();
        for (EntryBrowser.FieldCondition each : conditions) {
            Filter.Test test = UsageErrors.checking(
                            "field '" + each.field() + "'",
                            value -> EntryBrowser.test(each, List.of(type), spaceVersion))
                    .apply(each.value());
            int index = FieldArgument.of(each).positionIn(type);
            switch (test.comparison()) {
                case IS -> values[index] = test.value();
                case IS_NOT -> others.add(new Condition(index, Comparison.NOT_EQUAL, test.value()));
                default ->
                    others.add(new Condition(
                            index, Comparison.valueOf(test.comparison().name()), test.value()));
            }
        }
        return UsageErrors.validate(() -> new PackedTemplate(new PackedEntry(type, PackedFields.pack(values)), others));
    }

    private static EntryBrowser.FieldCondition condition(String argument) {
        Matcher parts = CONDITION.matcher(argument);
        if (!parts.matches()) {
            throw UsageErrors.of("'" + argument + "' is not of the form field=value or field=type:value");
        }
        String field = parts.group(1);
        String comparison = COMPARISONS.get(parts.group(2));
        if (comparison == null) {
            throw UsageErrors.of("'" + argument + "' has the unknown operator " + parts.group(2)
                    + "; use = or !=, and put string: before a value that starts with = or >");
        }
        String value = parts.group(3);
        int colon = value.indexOf(':');
        return colon > 0 && isTyped(value.substring(0, colon), value.substring(colon + 1))
                ? new EntryBrowser.FieldCondition(
                        field, comparison, value.substring(0, colon), value.substring(colon + 1))
                : new EntryBrowser.FieldCondition(field, comparison, "", value);
    }

    /**
     * Returns whether the text before a colon names a type. Text that only resembles a type name counts only if the
     * value parses as that type.
     */
    private static boolean isTyped(String type, String value) {
        if (FieldValueTextConverter.className(type).isPresent()) {
            return true;
        }
        try {
            return FieldValueTextConverter.resolveTypeName(type).isPresent()
                    && FieldValueTextConverter.parse(type, value).length > 0;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
