package org.gridspace.server.engine.image;

import java.io.IOException;
import org.gridspace.server.bytes.BlockWriter;

/**
 * One sort of state in an image. Caught on the engine's thread, quickly: by references to what never changes, or is copied before
 * it does. Written on any thread. What it writes depends on the state alone, not on any order in which a hash table has it.
 */
@FunctionalInterface
interface ImageSection {
    /** Kinds of items, in the order in which they stand in an image. A number is never given to another kind. */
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

        private Kinds() {}
    }

    /** Writes the items. */
    void write(BlockWriter out) throws IOException;
}
