package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.entry.EnumValues;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Filter;

/**
 * Counts how often each value of a field occurs among the entries that fail a query's condition on that field. The
 * number of distinct values is limited, with separate capacity for values that resemble the requested one.
 */
final class ValueHistogram {
    private static final int MAX_SIMILAR = 16;
    private static final int MAX_OTHERS = 1024;
    private static final int MAX_SHOWN = 8;
    private static final int MAX_VALUE_BYTES = 512;

    private final byte[] wanted;
    private final boolean resemblanceCounts;
    private final Map<Value, int[]> resembling = new LinkedHashMap<>();
    private final Map<Value, int[]> others = new LinkedHashMap<>();
    private long otherKind;

    /** A field value that can be used as a map key. */
    private record Value(byte[] bytes, int hash) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Value that && Arrays.equals(bytes, that.bytes);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    ValueHistogram(Filter.Test test) {
        wanted = test.value();
        resemblanceCounts = test.comparison() == Filter.Comparison.IS;
    }

    /** Counts an entry's value. Returns whether it resembles the requested value. */
    boolean add(byte[] fields, int start, int end) {
        if (end > start && wanted.length > 0 && fields[start] != wanted[0]) {
            otherKind++;
        }
        byte[] bytes = Arrays.copyOfRange(fields, start, Math.min(end, start + MAX_VALUE_BYTES));
        int ordinal = resemblanceCounts ? EnumValues.ordinalOffset(bytes, 0, bytes.length) : -1;
        if (ordinal >= 0) { // so that a constant counts as one value, whatever its ordinals
            Arrays.fill(bytes, ordinal, ordinal + EnumValues.ORDINAL_BYTES, (byte) 0);
        }
        var value = new Value(bytes, Arrays.hashCode(bytes));
        int[] count = resembling.get(value);
        boolean resembles = count != null;
        if (count == null) {
            count = others.get(value);
        }
        if (count == null) {
            count = new int[1];
            resembles = resemblanceCounts && TextSimilarity.areSimilar(bytes, wanted);
            if (resembles && resembling.size() < MAX_SIMILAR) {
                resembling.put(value, count);
            } else if (others.size() < MAX_OTHERS) {
                others.put(value, count);
            }
        }
        count[0]++;
        return resembles;
    }

    long otherKind() {
        return otherKind;
    }

    /** Returns the values to show: those that resemble the requested value, then the most frequent others. */
    List<Answer.ValueCount> shown() {
        var shown = new ArrayList<Answer.ValueCount>();
        collect(resembling, true, shown);
        collect(others, false, shown);
        return shown.subList(0, Math.min(MAX_SHOWN, shown.size()));
    }

    private static void collect(Map<Value, int[]> from, boolean resembles, List<Answer.ValueCount> to) {
        from.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> -each.getValue()[0]))
                .limit(MAX_SHOWN)
                .forEach(each -> to.add(new Answer.ValueCount(
                        EntryRowFactory.cell(each.getKey().bytes, EntryRowFactory.LIST_FIELD_BYTES),
                        each.getValue()[0],
                        resembles)));
    }
}
