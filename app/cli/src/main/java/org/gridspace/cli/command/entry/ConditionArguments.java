package org.gridspace.cli.command.entry;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.admin.entry.EntryBrowser;
import org.gridspace.cli.command.UsageErrors;
import org.gridspace.codec.ConditionText;

/**
 * Command-line arguments that select entries by their fields, such as {@code state=open} or {@code amount>=int:100}.
 * Immutable.
 *
 * @param conditions one condition per argument
 */
public record ConditionArguments(List<EntryBrowser.FieldCondition> conditions) {
    /** The syntax of a condition, for help texts. */
    public static final String SYNTAX =
            "Condition of the form field=[type:]value. Instead of =, a quoted condition can use"
                    + " !=, <, <=, > or >=. If the type is omitted, the field's type is used.";

    private static final Map<String, String> COMPARISONS =
            Map.of("=", "is", "!=", "is not", "<", "less", "<=", "at most", ">", "greater", ">=", "at least");

    /** Parses the arguments. A malformed one fails the command with exit code 2. */
    public static ConditionArguments parse(List<String> arguments) {
        return new ConditionArguments(
                arguments.stream().map(ConditionArguments::condition).toList());
    }

    /** Checks that one template can hold the conditions, as far as that is possible without a space. */
    public ConditionArguments forTemplate() {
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
        ConditionText text = UsageErrors.validate(() -> ConditionText.parse(argument));
        return new EntryBrowser.FieldCondition(
                text.field(), Objects.requireNonNull(COMPARISONS.get(text.operator())), text.type(), text.value());
    }
}
