package org.gridspace.viewer.sight;

import java.util.HashMap;
import java.util.Map;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Counts what happens in a space from look to look, whoever leads it. From level 3 on all hosts count since the same moment, below it each since it has its state; those that count since the same moment have counted the same, except for reads, which only
 * the leader knows. Of a host that began at another moment what was written is known by the numbers of entries. What was taken is never guessed from the entries that have gone, as they may have
 * expired: it counts from the first look at such a host, or from its beginning if that came after the look before. Confined to one thread at a time.
 */
final class Ledger {
    private static final int MOST_TYPES = 1024;

    private final Map<Integer, Count> totals = new HashMap<>();
    private final Map<Long, Seen> bySince = new HashMap<>();
    private final Map<String, Long> readsAt = new HashMap<>();
    private Count total = new Count(0, 0, 0);
    private Answer.@Nullable Figures last;

    /** Operations since the first look. */
    record Count(long written, long taken, long read) {
        Count plus(long moreWritten, long moreTaken, long moreRead) {
            return new Count(written + moreWritten, taken + moreTaken, read + moreRead);
        }
    }

    /** What a host had counted, and what was in here then. */
    private record Seen(Map<Integer, Answer.TypeFigures> types, Map<Integer, Count> totals, Count total) {}

    /**
     * Takes in what a host tells.
     *
     * @param place which host
     */
    void note(Answer.Figures figures, String place) {
        Answer.Figures before = last;
        boolean isAnother = before != null && figures.lastEntry() < before.lastEntry();
        if (isAnother) { // a new space under the old name: all that it has counted is new
            bySince.clear();
            readsAt.clear();
        }
        if (before != null) {
            count(figures, isAnother ? null : before, place);
        }
        var types = new HashMap<Integer, Answer.TypeFigures>();
        figures.types().forEach(type -> types.put(type.type(), type));
        bySince.put(figures.sinceMillis(), new Seen(types, new HashMap<>(totals), total));
        readsAt.put(key(figures, place), sum(figures).read());
        last = figures;
    }

    private static String key(Answer.Figures figures, String place) {
        return place + " " + figures.sinceMillis();
    }

    private void count(Answer.Figures figures, Answer.@Nullable Figures before, String place) {
        Count sum = sum(figures);
        long written = figures.lastEntry() - (before == null ? 0 : before.lastEntry());
        boolean isNew = before == null || figures.sinceMillis() > before.nowMillis();
        if (isNew) {
            bySince.putIfAbsent(figures.sinceMillis(), new Seen(Map.of(), new HashMap<>(totals), total));
        }
        Seen seen = bySince.get(figures.sinceMillis());
        long taken = seen == null ? 0 : taken(seen, figures);
        long read = sum.read() - readsAt.getOrDefault(key(figures, place), isNew ? 0 : sum.read());
        total = total.plus(Math.max(0, written), Math.max(0, taken), Math.max(0, read));
    }

    /** What was taken by what a host has counted since it was looked at, less what others have told meanwhile. */
    private long taken(Seen seen, Answer.Figures figures) {
        long taken = seen.total.taken - total.taken;
        for (Answer.TypeFigures type : figures.types()) {
            Answer.TypeFigures then = then(seen, type);
            taken += type.taken() - then.taken();
            totals.put(type.type(), counted(seen, type, then));
        }
        return taken;
    }

    /** What a host had counted of a type when it was looked at. */
    private static Answer.TypeFigures then(Seen seen, Answer.TypeFigures now) {
        boolean isNew = seen.types.size() < MOST_TYPES; // else it may have been left out
        return seen.types.getOrDefault(now.type(), isNew ? new Answer.TypeFigures(now.type(), 0, 0, 0, 0, 0, 0) : now);
    }

    /** All that has happened to a type: what others have told since then is part of what the host has counted. */
    private Count counted(Seen seen, Answer.TypeFigures now, Answer.TypeFigures then) {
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

    /** All that has happened. */
    Count total() {
        return total;
    }

    /** What has happened to entries of one type; reads aren't counted there. */
    Count of(int type) {
        return totals.getOrDefault(type, new Count(0, 0, 0));
    }
}
