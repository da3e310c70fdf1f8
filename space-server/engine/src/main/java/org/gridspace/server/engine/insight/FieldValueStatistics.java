package org.gridspace.server.engine.insight;

import it.unimi.dsi.fastutil.ints.Int2ObjectOpenHashMap;
import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongFunction;
import org.gridspace.entry.PackedFields;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.Filter;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes the values that the scanned entries have in one field that a diagnostic query tests. Confined to the
 * engine's thread.
 */
final class FieldValueStatistics {
    private static final int SHOWN_KINDS = 8;

    private final ValueHistogram valuesAlone;
    private final ValueHistogram values;
    private final Int2ObjectOpenHashMap<Kind> kinds = new Int2ObjectOpenHashMap<>();
    private long missedAlone;
    private long met;
    private long empty;

    /**
     * The number of values with one type tag, and some example entries. Several examples are kept because entries may
     * be removed.
     */
    private static final class Kind {
        private static final int SPARE = 64;

        private final LongArrayList examples = new LongArrayList(1);
        private long count;

        void add(long entry) {
            count++;
            if (examples.size() < SPARE) {
                examples.add(entry);
            }
        }

        Answer.ValueCount shown(LongFunction<@Nullable FieldPreview> valueOf) {
            FieldPreview example = FieldPreview.NULL;
            for (int i = 0; i < examples.size() && example.shown() == null; i++) {
                FieldPreview candidate = valueOf.apply(examples.getLong(i));
                example = candidate == null ? example : candidate;
            }
            return new Answer.ValueCount(example, count, false);
        }
    }

    FieldValueStatistics(Filter.Test test) {
        valuesAlone = new ValueHistogram(test);
        values = new ValueHistogram(test);
    }

    /** Adds an entry. Returns whether it fails the predicate with a value that resembles the requested one. */
    boolean add(long entry, byte[] fields, int place, boolean misses, boolean alone) {
        int at = PredicateEvaluator.start(fields, place);
        int start = PackedFields.valueStart(fields, at);
        met += misses ? 0 : 1;
        missedAlone += alone ? 1 : 0;
        if (start < 0) {
            empty++;
            return false;
        }
        if (start == PackedFields.next(fields, at)) {
            return false; // a value on disk, whose kind is unknown
        }
        Kind kind = kinds.get(fields[start]);
        if (kind == null) {
            kind = new Kind();
            kinds.put(fields[start], kind);
        }
        kind.add(entry);
        return misses && (alone ? valuesAlone : values).add(fields, start, PackedFields.next(fields, at));
    }

    Answer.Finding finding() {
        ValueHistogram counts = missedAlone > 0 ? valuesAlone : values;
        return new Answer.Finding(missedAlone, counts.otherKind(), counts.shown());
    }

    /**
     * Returns how often the predicate was met and which kinds of values occurred.
     *
     * @param valueOf returns an entry's value in the field, or null if the entry has been removed
     */
    Answer.Occurrence occurrence(LongFunction<@Nullable FieldPreview> valueOf) {
        List<Answer.ValueCount> shown = kinds.values().stream()
                .sorted(Comparator.comparingLong((Kind kind) -> kind.count).reversed())
                .limit(SHOWN_KINDS)
                .map(kind -> kind.shown(valueOf))
                .toList();
        return new Answer.Occurrence(met, empty, shown);
    }
}
