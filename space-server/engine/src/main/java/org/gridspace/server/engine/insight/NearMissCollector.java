package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * Collects the entries that come closest to matching a query, which are those that fail the fewest conditions. Prefers
 * entries with a value that resembles the requested one. It keeps more entries than are shown, because some may leave
 * the space during the scan.
 */
final class NearMissCollector {
    private static final int MAX_CANDIDATES = 64;

    private final List<Candidate> close = new ArrayList<>();
    private final List<Candidate> others = new ArrayList<>();
    private int misses = Integer.MAX_VALUE;

    /** An entry and a bit mask of the predicates that it fails. */
    record Candidate(long entry, long missed) {}

    void add(long entry, long missed, boolean resembles) {
        int count = Long.bitCount(missed);
        if (count < misses) {
            misses = count;
            close.clear();
            others.clear();
        }
        List<Candidate> among = resembles ? close : others;
        if (count == misses && among.size() < MAX_CANDIDATES) {
            among.add(new Candidate(entry, missed));
        }
    }

    /** Returns the number of predicates that the collected entries fail, or 0 if none were collected. */
    int misses() {
        return misses == Integer.MAX_VALUE ? 0 : misses;
    }

    /** Returns the best {@code count} candidates that still exist. */
    List<Candidate> first(int count, LongPredicate exists) {
        var all = new ArrayList<>(close);
        all.addAll(others);
        return all.stream().filter(each -> exists.test(each.entry)).limit(count).toList();
    }
}
