package org.gridspace.server.engine.entries;

import org.gridspace.server.engine.command.IndexMemory;

/** Counts the memory of all indexes of a store, and the work that queries have done because an index did not fit. */
final class IndexBudget {
    /** The memory of an index without entries. */
    static final int EMPTY_INDEX_BYTES = 512;

    /** Idle indexes give way after this many scans of all entries, which cost about as much as building them again. */
    private static final int SCANS_BEFORE_EVICTION = 16;

    private IndexMemory memory = IndexMemory.upTo(Long.MAX_VALUE, () -> 0);
    private long bytes;
    private long scanned;

    void limitBy(IndexMemory limit) {
        memory = limit;
    }

    long bytes() {
        return bytes;
    }

    /** Records that an index has grown or, with a negative number, shrunk. */
    void add(long change) {
        bytes += change;
    }

    boolean mayBuild(long moreBytes) {
        return memory.mayBuild(moreBytes);
    }

    boolean mayKeep(long moreBytes) {
        return memory.mayKeep(moreBytes);
    }

    /** Records that a query has examined entries because there was no memory for its index. */
    void scanned(long entries) {
        scanned += entries;
    }

    /** Returns whether it is time to drop the idle indexes of a store of this size, and if so, starts the next period. */
    boolean endsPeriod(long entries) {
        boolean ends = scanned > SCANS_BEFORE_EVICTION * entries;
        if (ends) {
            scanned = 0;
        }
        return ends;
    }
}
