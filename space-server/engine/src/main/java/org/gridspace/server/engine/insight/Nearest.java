package org.gridspace.server.engine.insight;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/** The entries that miss the fewest demands, those first that have something there which resembles what is demanded. Keeps some to spare, as they may go. */
final class Nearest {
    private static final int SPARE = 64;

    private final List<Candidate> close = new ArrayList<>();
    private final List<Candidate> others = new ArrayList<>();
    private int misses = Integer.MAX_VALUE;

    /** An entry and what it misses, a bit each. */
    record Candidate(long entry, long missed) {}

    void add(long entry, long missed, boolean resembles) {
        int count = Long.bitCount(missed);
        if (count < misses) {
            misses = count;
            close.clear();
            others.clear();
        }
        List<Candidate> among = resembles ? close : others;
        if (count == misses && among.size() < SPARE) {
            among.add(new Candidate(entry, missed));
        }
    }

    /** How many demands they miss; 0 if there are none. */
    int misses() {
        return misses == Integer.MAX_VALUE ? 0 : misses;
    }

    /** The first of those that are still there. */
    List<Candidate> first(int count, LongPredicate isThere) {
        var all = new ArrayList<>(close);
        all.addAll(others);
        return all.stream()
                .filter(each -> isThere.test(each.entry))
                .limit(count)
                .toList();
    }
}
