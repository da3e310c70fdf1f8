package org.gridspace.admin.wait;

import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.admin.field.ConditionFormat;
import org.gridspace.admin.field.FieldValueFormat;
import org.gridspace.common.QuantityFormat;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;

/** A diagnosis sentence about how the entries in a space compare with the conditions of a template. */
sealed interface TemplateMatchClaim extends DiagnosisClaim {
    /** States that no entry satisfies all conditions. */
    record None(Extent extent, String name) implements TemplateMatchClaim {
        @Override
        public String text() {
            return extent.none(name) + " matches.";
        }
    }

    /** States that no entry satisfies a particular condition. */
    record NoneHas(Extent extent, String name, Answer.Demand demand) implements TemplateMatchClaim {
        @Override
        public String text() {
            return extent.none(name) + " has " + ConditionFormat.withArticle(demand) + ".";
        }
    }

    /**
     * States how many entries have a value similar to the requested one. If {@code otherwise} is set, only entries that
     * satisfy all other conditions are counted.
     */
    record Resembling(Extent extent, Answer.Demand demand, FieldPreview value, long count, boolean otherwise)
            implements TemplateMatchClaim {
        @Override
        public String text() {
            String that = otherwise ? " that " + (count == 1 ? "matches" : "match") + " the other conditions" : "";
            return extent.begin(QuantityFormat.count(count)) + that + (count == 1 ? " has " : " have ")
                    + ConditionFormat.other(value, demand) + ".";
        }
    }

    /** States that an entry's value fails a condition for a reason that the value does not show. */
    record HiddenDifference(Extent extent, Answer.Demand demand, FieldPreview value, String reason)
            implements TemplateMatchClaim {
        @Override
        public String text() {
            return "An entry with the " + demand.field() + " " + FieldValueFormat.quoted(value)
                    + " does not count, because " + reason + ".";
        }
    }

    /** States how many entries satisfy all conditions except one. */
    record AllBut(Extent extent, Answer.Demand demand, long count) implements TemplateMatchClaim {
        @Override
        public String text() {
            String of = extent.all() ? "" : " of the " + QuantityFormat.count(extent.looked()) + " checked";
            return "Without the condition on " + demand.field() + ", " + QuantityFormat.count(count) + of
                    + " would match.";
        }
    }

    /**
     * Lists some values of the entries that fail a condition. If {@code otherwise} is set, only entries that satisfy
     * all other conditions are counted.
     */
    record Others(Extent extent, Answer.Demand demand, List<Answer.ValueCount> values, boolean otherwise)
            implements TemplateMatchClaim {
        @Override
        public String text() {
            String all = values.stream()
                    .map(each -> ConditionFormat.other(each.value(), demand) + " (" + QuantityFormat.count(each.count())
                            + ")")
                    .collect(Collectors.joining(", "));
            String begin = otherwise
                    ? "Their values include "
                    : extent.all()
                            ? "Existing values include "
                            : "Values among the " + QuantityFormat.count(extent.looked()) + " checked include ";
            return begin + all + ".";
        }
    }

    /**
     * Describes an entry that fails the fewest conditions.
     *
     * @param missed the first conditions that it fails, with its values
     * @param more how many further conditions it fails
     */
    record Closest(Extent extent, long entry, List<Missed> missed, int more) implements TemplateMatchClaim {
        @Override
        public String text() {
            String of = extent.all() ? "" : " of the " + QuantityFormat.count(extent.looked()) + " checked";
            String rest = more == 0
                    ? ""
                    : ", and " + QuantityFormat.count(more, "more condition is", "more conditions are") + " not met";
            return "#" + entry + " comes closest" + of + ": "
                    + missed.stream().map(Missed::words).collect(Collectors.joining("; ")) + rest + ".";
        }
    }

    /** A failed condition and the entry's actual value. */
    record Missed(Answer.Demand demand, FieldPreview has) {
        String words() {
            return has.shown() == null
                    ? "it has no " + demand.field()
                    : "its " + demand.field() + " is " + ConditionFormat.other(has, demand) + ", not "
                            + ConditionFormat.value(demand);
        }
    }

    /** States that no entry has a value of the requested type in a field. */
    record NoneOfKind(Extent extent, String name, Answer.Demand demand, FieldPreview example)
            implements TemplateMatchClaim {
        @Override
        public String text() {
            return "The template asks for the " + demand.field() + " " + FieldValueFormat.quoted(demand.value()) + ", "
                    + FieldValueFormat.kind(demand.value(), example) + ", but " + lowerFirst(extent.none(name))
                    + " has " + FieldValueFormat.one(demand.value(), example) + " in that field. One entry has "
                    + FieldValueFormat.quoted(example) + ", " + FieldValueFormat.kind(example, demand.value()) + ".";
        }

        private static String lowerFirst(String text) {
            return Character.toLowerCase(text.charAt(0)) + text.substring(1);
        }
    }

    /** States that every entry has a value of a different type than the requested one in a field. */
    record EveryOfOtherKind(String name, Answer.Demand demand, FieldPreview example) implements TemplateMatchClaim {
        @Override
        public String text() {
            return "The template asks for the " + demand.field() + " " + FieldValueFormat.quoted(demand.value()) + ", "
                    + FieldValueFormat.kind(demand.value(), example)
                    + ", but in every " + name + " it is "
                    + FieldValueFormat.kind(example, demand.value()) + ", such as "
                    + FieldValueFormat.quoted(example) + ".";
        }
    }
}
