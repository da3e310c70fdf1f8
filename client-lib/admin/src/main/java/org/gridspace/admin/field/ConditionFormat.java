package org.gridspace.admin.field;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.gridspace.common.Texts;
import org.gridspace.entry.EnumValues;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;

/** Formats the field conditions of a template as text. */
public final class ConditionFormat {
    private ConditionFormat() {}

    /**
     * Formats conditions compactly, such as {@code state = “paid”, amount ≥ 100}. Returns {@code any} if there are
     * none.
     */
    public static String brief(List<Answer.Demand> demands) {
        return demands.isEmpty()
                ? "any"
                : demands.stream()
                        .map(demand -> demand.field() + " "
                                + demand.comparison().sign() + " " + FieldValueFormat.quoted(demand.wanted()))
                        .collect(Collectors.joining(", "));
    }

    /** Formats a condition as a noun phrase, such as {@code the state “paid”} or {@code an amount of at least 100}. */
    public static String withArticle(Answer.Demand demand) {
        String value = FieldValueFormat.quoted(demand.wanted());
        String field = demand.field();
        return switch (demand.comparison()) {
            case IS -> "the " + field + " " + value;
            case IS_NOT -> article(field) + " other than " + value;
            case LESS -> article(field) + " below " + value;
            case AT_MOST -> article(field) + " of at most " + value;
            case GREATER -> article(field) + " above " + value;
            case AT_LEAST -> article(field) + " of at least " + value;
            case STARTS_WITH -> article(field) + " that starts with " + value;
        };
    }

    private static String article(String noun) {
        return (noun.matches("(?i)[aeiou].*") ? "an " : "a ") + noun;
    }

    /** Formats the expected value for use after {@code not}, such as {@code “paid”} or {@code at least 100}. */
    public static String value(Answer.Demand demand) {
        String value = FieldValueFormat.quoted(demand.wanted());
        return switch (demand.comparison()) {
            case IS -> value;
            case IS_NOT -> "a different value";
            case LESS -> "below " + value;
            case AT_MOST -> "at most " + value;
            case GREATER -> "above " + value;
            case AT_LEAST -> "at least " + value;
            case STARTS_WITH -> "one that starts with " + value;
        };
    }

    /**
     * Formats a value that fails a condition. If it looks the same as the expected value, the text adds its type or
     * explains the difference.
     */
    public static String other(FieldPreview value, Answer.Demand demand) {
        FieldPreview wanted = demand.wanted();
        String actual = FieldValueFormat.quoted(value);
        if (demand.comparison() == Filter.Comparison.IS_NOT) {
            return actual;
        } else if (!isSameKind(value, wanted) && FieldValueFormat.kind(value).equals(FieldValueFormat.kind(wanted))) {
            return actual + " of type " + FieldValueFormat.typeName(value);
        } else if (demand.comparison() == Filter.Comparison.IS && actual.equals(FieldValueFormat.quoted(wanted))) {
            return actual
                    + (FieldValueFormat.isTruncated(value)
                            ? ", which starts the same but differs later"
                            : ", which looks the same but is a different value");
        }
        return actual;
    }

    private static boolean isSameKind(FieldPreview one, FieldPreview other) {
        return Objects.equals(FieldValueFormat.typeName(one), FieldValueFormat.typeName(other));
    }

    /**
     * Formats a class and its conditions as command-line arguments. Conditions that the command line cannot express are
     * omitted.
     */
    public static String arguments(String className, List<Answer.Demand> demands) {
        var arguments = new StringBuilder(Texts.shellWord(className));
        for (Answer.Demand demand : demands) {
            FieldValueFormat.DisplayValue value = FieldValueFormat.of(demand.value());
            byte[] wanted = demand.value().shown();
            if (demand.comparison() != Filter.Comparison.IS || wanted == null || !value.whole()) {
                continue;
            }
            if (EnumValues.isConstant(wanted)) {
                arguments.append(' ').append(Texts.shellWord(demand.field() + "=" + value.readable()));
            } else if (!value.kind().equals("object")) {
                arguments.append(' ').append(Texts.shellWord(demand.field() + "=" + value.kind() + ":" + value.text()));
            }
        }
        return arguments.toString();
    }
}
