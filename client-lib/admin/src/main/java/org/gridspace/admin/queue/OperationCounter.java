package org.gridspace.admin.queue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the operation counts of a space across polls and leader changes. All hosts have the same counts, except for
 * reads, which only the leader counts. Confined to one thread at a time.
 */
public final class OperationCounter {
    private final Map<Integer, Count> totals = new HashMap<>();
    private final Map<String, Long> readsAt = new HashMap<>();
    private Count total = new Count(0, 0, 0);
    private Answer.@Nullable Figures last;

    /** The number of operations since the first poll. */
    public record Count(long written, long taken, long read) {
        /** Ignores negative changes, so that counts never fall. */
        Count plus(long moreWritten, long moreTaken, long moreRead) {
            return new Count(
                    written + Math.max(0, moreWritten), taken + Math.max(0, moreTaken), read + Math.max(0, moreRead));
        }
    }

    /** The figures of one poll, and the totals up to that poll. */
    public record Reading(Answer.Figures figures, Count total) {}

    /**
     * Adds the counters that a host has reported.
     *
     * @param place identifies the host
     */
    public Reading update(Answer.Figures figures, String place) {
        Answer.Figures before = last;
        long reads =
                figures.types().stream().mapToLong(Answer.TypeFigures::read).sum();
        if (before != null
                && (figures.lastEntry() < before.lastEntry() || figures.sinceMillis() != before.sinceMillis())) {
            readsAt.clear(); // a new space with the same name, so all of its counts are new
            count(figures, List.of(), reads);
        } else if (before != null) {
            count(figures, before.types(), reads - readsAt.getOrDefault(place, reads));
        }
        readsAt.put(place, reads);
        last = figures;
        return new Reading(figures, total);
    }

    private void count(Answer.Figures figures, List<Answer.TypeFigures> before, long reads) {
        var earlier = new HashMap<Integer, Answer.TypeFigures>();
        before.forEach(type -> earlier.put(type.type(), type));
        long written = 0;
        long taken = 0;
        for (Answer.TypeFigures now : figures.types()) {
            Answer.TypeFigures then =
                    earlier.getOrDefault(now.type(), new Answer.TypeFigures(now.type(), 0, 0, 0, 0, 0, 0));
            totals.put(now.type(), of(now.type()).plus(now.written() - then.written(), now.taken() - then.taken(), 0));
            written += now.written() - then.written();
            taken += now.taken() - then.taken();
        }
        total = total.plus(written, taken, reads);
    }

    /** Returns the totals for all types. */
    public Count total() {
        return total;
    }

    /** Returns the totals for one type, without reads. */
    public Count of(int type) {
        return totals.getOrDefault(type, new Count(0, 0, 0));
    }
}
