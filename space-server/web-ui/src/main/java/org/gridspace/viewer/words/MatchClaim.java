package org.gridspace.viewer.words;

import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Cell;

/** How entries compare with what is demanded. */
sealed interface MatchClaim extends Claim {
    /** No entry meets all demands. */
    record None(Extent extent, String name) implements MatchClaim {
        @Override
        public String words() {
            return extent.none(name) + " matches.";
        }
    }

    /** No entry meets one of the demands. */
    record NoneHas(Extent extent, String name, Answer.Demand demand) implements MatchClaim {
        @Override
        public String words() {
            return extent.none(name) + " has " + Demands.withArticle(demand) + ".";
        }
    }

    /** So many entries have a value that resembles the demanded one; if {@code otherwise}, of those that meet all other demands. */
    record Resembling(Extent extent, Answer.Demand demand, Cell value, long count, boolean otherwise)
            implements MatchClaim {
        @Override
        public String words() {
            String that = otherwise ? " that " + (count == 1 ? "matches" : "match") + " otherwise" : "";
            return extent.begin(Amounts.count(count)) + that + (count == 1 ? " has " : " have ")
                    + Demands.other(value, demand) + ".";
        }
    }

    /** So many entries meet all demands but one. */
    record AllBut(Extent extent, Answer.Demand demand, long count) implements MatchClaim {
        @Override
        public String words() {
            String of = extent.all() ? "" : " of the " + Amounts.count(extent.looked()) + " looked at";
            return "But for the " + demand.field() + " " + Amounts.count(count) + of + " would.";
        }
    }

    /** Some values of those that miss a demand; if {@code otherwise}, of those that meet all other demands. */
    record Others(Extent extent, Answer.Demand demand, List<Answer.ValueCount> values, boolean otherwise)
            implements MatchClaim {
        @Override
        public String words() {
            String all = values.stream()
                    .map(each -> Demands.other(each.value(), demand) + " (" + Amounts.count(each.count()) + ")")
                    .collect(Collectors.joining(", "));
            String begin = otherwise
                    ? "Among these are "
                    : extent.all() ? "There are " : "Among the " + Amounts.count(extent.looked()) + " looked at are ";
            return begin + all + ".";
        }
    }

    /**
     * An entry that misses as few demands as any.
     *
     * @param missed the first of what it misses, with what it has there
     * @param more how many further demands it misses
     */
    record Closest(Extent extent, long entry, List<Missed> missed, int more) implements MatchClaim {
        @Override
        public String words() {
            String of = extent.all() ? "" : " of the " + Amounts.count(extent.looked()) + " looked at";
            String rest = more == 0
                    ? ""
                    : ", and " + Amounts.count(more, "more demand isn’t", "more demands aren’t") + " met";
            return "#" + entry + " comes closest" + of + ": "
                    + missed.stream().map(Missed::words).collect(Collectors.joining("; ")) + rest + ".";
        }
    }

    /** What an entry has where something else is demanded. */
    record Missed(Answer.Demand demand, Cell has) {
        String words() {
            return has.shown() == null
                    ? "it has no " + demand.field()
                    : "its " + demand.field() + " is " + Demands.other(has, demand) + ", not " + Demands.value(demand);
        }
    }

    /** No entry has a value of the demanded one's kind there. */
    record NoneOfKind(Extent extent, String name, Answer.Demand demand, Cell example) implements MatchClaim {
        @Override
        public String words() {
            return "The template asks for the " + demand.field() + " " + Values.quoted(demand.value()) + ", "
                    + Values.kind(demand.value(), example)
                    + ", but " + lowerFirst(extent.none(name)) + " has "
                    + Values.one(demand.value(), example) + " there. One has "
                    + Values.quoted(example) + ", " + Values.kind(example, demand.value()) + ".";
        }

        private static String lowerFirst(String text) {
            return Character.toLowerCase(text.charAt(0)) + text.substring(1);
        }
    }

    /** Every entry has a value of another kind there than the demanded one. */
    record EveryOfOtherKind(String name, Answer.Demand demand, Cell example) implements MatchClaim {
        @Override
        public String words() {
            return "The template asks for the " + demand.field() + " " + Values.quoted(demand.value()) + ", "
                    + Values.kind(demand.value(), example)
                    + ", but in every " + name + " it is "
                    + Values.kind(example, demand.value()) + ", such as "
                    + Values.quoted(example) + ".";
        }
    }
}
