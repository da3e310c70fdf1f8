package org.gridspace.server.engine.session;

import it.unimi.dsi.fastutil.longs.Long2LongRBTreeMap;
import it.unimi.dsi.fastutil.longs.Long2LongSortedMap;

/**
 * A set of request sequence numbers, stored as ranges. If a client waits a long time for one request while it completes
 * millions of later ones, the set needs one range instead of millions of numbers. Confined to the engine thread.
 */
final class SequenceRanges {
    private Long2LongRBTreeMap ends =
            new Long2LongRBTreeMap(); // maps the first number of each range to its last (inclusive)
    private boolean shared; // true while a snapshot refers to the map

    /** Adds a number. Does nothing if it is already present. */
    void add(long sequence) {
        if (contains(sequence)) {
            return;
        }
        copyIfShared();
        long first = sequence;
        long last = sequence;
        Long2LongSortedMap before = ends.headMap(sequence);
        if (!before.isEmpty() && before.get(before.lastLongKey()) == sequence - 1) {
            first = before.lastLongKey();
        }
        if (ends.containsKey(sequence + 1)) {
            last = ends.remove(sequence + 1);
        }
        ends.put(first, last);
    }

    boolean contains(long sequence) {
        if (ends.isEmpty()) {
            return false;
        }
        Long2LongSortedMap upTo = ends.headMap(sequence + 1);
        return !upTo.isEmpty() && upTo.get(upTo.lastLongKey()) >= sequence;
    }

    /** Removes the given number and all lower ones. */
    void removeUpTo(long sequence) {
        while (!ends.isEmpty() && ends.firstLongKey() <= sequence) {
            copyIfShared();
            long last = ends.remove(ends.firstLongKey());
            if (last > sequence) {
                ends.put(sequence + 1, last);
            }
        }
    }

    /** Adds a range, which must be above all existing ranges. */
    void addRange(long first, long last) {
        copyIfShared();
        ends.put(first, last);
    }

    /**
     * Returns a map from the first to the last number of each range, for a snapshot. The returned map is never modified
     * afterwards.
     */
    Long2LongRBTreeMap freeze() {
        shared = true;
        return ends;
    }

    private void copyIfShared() {
        if (shared) {
            ends = ends.clone();
            shared = false;
        }
    }

    /** Returns the number of ranges. */
    int count() {
        return ends.size();
    }
}
