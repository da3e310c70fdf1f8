package org.gridspace.local.memorymodel.program;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Numbers the accesses of a program, and finds those with which a further access would be a data race. */
final class AccessHistory {
    private final Map<Location, BitSet> writes = new HashMap<>();
    private final Map<Location, BitSet> reads = new HashMap<>();
    private int count;

    /** Returns the number of a conflicting access that does not happen before the thread's next step, or -1. */
    int race(DraftThread thread, Location location, boolean isWrite) {
        var conflicts = (BitSet) of(writes, location).clone();
        if (isWrite) {
            conflicts.or(of(reads, location));
        }
        conflicts.andNot(thread.known);
        return conflicts.nextSetBit(0);
    }

    /** Records an access that happens before the next steps of the given threads, and returns its number. */
    int add(Collection<DraftThread> threads, Location location, boolean isWrite) {
        int number = count++;
        of(isWrite ? writes : reads, location).set(number);
        threads.forEach(thread -> thread.known.set(number));
        return number;
    }

    private static BitSet of(Map<Location, BitSet> accesses, Location location) {
        return accesses.computeIfAbsent(location, unused -> new BitSet());
    }
}
