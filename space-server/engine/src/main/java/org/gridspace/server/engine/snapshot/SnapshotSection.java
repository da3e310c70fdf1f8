package org.gridspace.server.engine.snapshot;

import java.io.IOException;
import org.gridspace.server.bytes.BlockWriter;

/**
 * One kind of engine state in a snapshot, such as the entries or the sessions.
 *
 * <p>A section is captured quickly on the engine thread, by keeping references to data that is immutable or
 * copy-on-write. It can then be written on any thread. The bytes written depend only on the state, never on the
 * iteration order of a hash table.
 */
@FunctionalInterface
interface SnapshotSection {
    /**
     * Codes of the item kinds, in the order in which they appear in a snapshot. A code is never reused for another
     * kind.
     */
    final class Kinds {
        static final int SPACE = 1;
        static final int TYPES = 2;
        static final int SESSIONS = 3;
        static final int TRANSACTIONS = 4;
        static final int LEDGERS = 5;
        static final int SCOPES = 6;
        static final int RECEIPTS = 7;
        static final int REGISTRATIONS = 8;
        static final int MATCH_SETS = 9;
        static final int EVENTS = 10;
        static final int WAITS = 11;
        static final int ENTRIES = 12;
        static final int LOCKS = 13;
        static final int REPEATED = 14;
        static final int HEAPS = 15;
        static final int TALLIES = 16;
        static final int ACCESS = 17;
        static final int PARTIES = 18;
        static final int ATTEMPTS = 19;
        static final int RETRIES = 20;
        static final int PLACES = 21;
        static final int THROTTLES = 22;
        static final int BARS = 23;
        static final int CLOCK = 24;
        static final int TIMES_OF_DAY = 25;
        static final int TURNS = 26;

        private Kinds() {}
    }

    /** Writes the items of this section. */
    void write(BlockWriter out) throws IOException;
}
