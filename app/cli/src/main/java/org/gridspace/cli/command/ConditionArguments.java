package org.gridspace.cli.command;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.gridspace.codec.FieldValueTextConverter;
import org.gridspace.webui.model.EntryBrowser;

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

    private static final Pattern CONDITION = Pattern.compile("([^=!<>]+)(!?==|<>|!=|<=|>=|=|<|>)(.*)", Pattern.DOTALL);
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

    /** Returns the field and the value of each condition. An invalid value fails the command with exit code 2. */
    List<FieldArgument> fields() {
        return conditions.stream().map(FieldArgument::of).toList();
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
