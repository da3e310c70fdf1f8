package org.gridspace.webui.model;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Accumulates the operation counts of a space across polls and leader changes. From feature level 3, all hosts count
 * from the same start time; at lower levels, each host counts from when it loaded its state. Hosts with the same start
 * time have the same counts, except for reads, which only the leader counts.
 *
 * <p>When the polled host has a different start time than the previous one, writes are derived from entry IDs. Takes
 * are never inferred from missing entries, which may have expired instead. Takes are counted from the first poll of the
 * new host, or from that host's start time if it started counting after the previous poll. Confined to one thread at a
 * time.
 */
public final class OperationCounter {
    private static final int MAX_TYPES = 1024;

    private final Map<Integer, Count> totals = new HashMap<>();
    private final Map<Long, Baseline> bySince = new HashMap<>();
    private final Map<String, Long> readsAt = new HashMap<>();
    private Count total = new Count(0, 0, 0);
    private Answer.@Nullable Figures last;

    /** The number of operations since the first poll. */
    public record Count(long written, long taken, long read) {
        Count plus(long moreWritten, long moreTaken, long moreRead) {
            return new Count(written + moreWritten, taken + moreTaken, read + moreRead);
        }
    }

    /** The figures of one poll, and the totals up to that poll. */
    public record Reading(Answer.Figures figures, Count total) {}

    /** The counters that a host last reported, and the accumulated totals at that time. */
    private record Baseline(Map<Integer, Answer.TypeFigures> types, Map<Integer, Count> totals, Count total) {}

    /**
     * Adds the counters that a host has reported.
     *
     * @param place identifies the host
     */
    public Reading update(Answer.Figures figures, String place) {
        Answer.Figures before = last;
        boolean isAnother = before != null && figures.lastEntry() < before.lastEntry();
        if (isAnother) { // a new space with the same name, so all of its counts are new
            bySince.clear();
            readsAt.clear();
        }
        if (before != null) {
            count(figures, isAnother ? null : before, place);
        }
        var types = new HashMap<Integer, Answer.TypeFigures>();
        figures.types().forEach(type -> types.put(type.type(), type));
        bySince.put(figures.sinceMillis(), new Baseline(types, new HashMap<>(totals), total));
        readsAt.put(key(figures, place), sum(figures).read());
        last = figures;
        return new Reading(figures, total);
    }

    private static String key(Answer.Figures figures, String place) {
        return place + " " + figures.sinceMillis();
    }

    private void count(Answer.Figures figures, Answer.@Nullable Figures before, String place) {
        Count sum = sum(figures);
        long written = written(figures, before);
        boolean isNew = before == null || figures.sinceMillis() > before.nowMillis();
        if (isNew) {
            bySince.putIfAbsent(figures.sinceMillis(), new Baseline(Map.of(), new HashMap<>(totals), total));
        }
        Baseline seen = bySince.get(figures.sinceMillis());
        long taken = seen == null ? 0 : taken(seen, figures);
        long read = sum.read() - readsAt.getOrDefault(key(figures, place), isNew ? 0 : sum.read());
        total = total.plus(Math.max(0, written), Math.max(0, taken), Math.max(0, read));
    }

    /** Prefers the host's counters if they are complete, because the turns of groups use up entry IDs too. */
    private static long written(Answer.Figures figures, Answer.@Nullable Figures before) {
        boolean isComplete = figures.types().size() < MAX_TYPES;
        return isComplete && before != null && before.sinceMillis() == figures.sinceMillis()
                ? sum(figures).written() - sum(before).written()
                : figures.lastEntry() - (before == null ? 0 : before.lastEntry());
    }

    /**
     * Returns the takes that a host has counted since it was last polled, minus those that other hosts have reported in
     * the meantime.
     */
    private long taken(Baseline seen, Answer.Figures figures) {
        long taken = seen.total.taken - total.taken;
        for (Answer.TypeFigures type : figures.types()) {
            Answer.TypeFigures then = then(seen, type);
            taken += type.taken() - then.taken();
            totals.put(type.type(), counted(seen, type, then));
        }
        return taken;
    }

    /** Returns a host's counters for a type at its last poll. */
    private static Answer.TypeFigures then(Baseline seen, Answer.TypeFigures now) {
        boolean isNew = seen.types.size() < MAX_TYPES; // otherwise the type may have been omitted from the report
        return seen.types.getOrDefault(now.type(), isNew ? new Answer.TypeFigures(now.type(), 0, 0, 0, 0, 0, 0) : now);
    }

    /**
     * Returns the totals for a type. The host's counters already include the operations that other hosts have reported
     * since its last poll.
     */
    private Count counted(Baseline seen, Answer.TypeFigures now, Answer.TypeFigures then) {
        Count known = of(now.type());
        Count before = seen.totals.getOrDefault(now.type(), new Count(0, 0, 0));
        return new Count(
                Math.max(known.written, before.written + now.written() - then.written()),
                Math.max(known.taken, before.taken + now.taken() - then.taken()),
                0);
    }

    private static Count sum(Answer.Figures figures) {
        Count sum = new Count(0, 0, 0);
        for (Answer.TypeFigures type : figures.types()) {
            sum = sum.plus(type.written(), type.taken(), type.read());
        }
        return sum;
    }

    /** Returns the totals for all types. */
    Count total() {
        return total;
    }

    /** Returns the totals for one type, without reads. */
    Count of(int type) {
        return totals.getOrDefault(type, new Count(0, 0, 0));
    }
}
