package org.gridspace.insight;

import java.util.List;

/**
 * Describes how the entries of one type, without its subtypes, are being consumed. Times are in milliseconds of the
 * space's clock. Immutable.
 *
 * @param type the type ID
 * @param oldestEntry the ID of the oldest available entry; 0 if there is none
 * @param readySinceMillis when that entry was written, or later if no entry of the type was available then; 0 if unknown
 * @param takenMillis when an entry was last taken or claimed; 0 if unknown
 * @param reads the number of entries that were read, listed or sent with events
 * @param consumers the clients that wait for such entries, have recently asked for one, or may be holding one
 * @param returning the entry that has come back most often, if any
 * @param dead the oldest dead entry, if any
 */
public record QueueFigures(
        int type,
        long oldestEntry,
        long readySinceMillis,
        long takenMillis,
        long reads,
        List<Long> consumers,
        Failure returning,
        Failure dead) {
    /** Copies the list. */
    public QueueFigures {
        consumers = List.copyOf(consumers);
    }

    /**
     * An entry that was taken, but not removed.
     *
     * @param entry the entry ID
     * @param count its failed attempts plus its returns from ordinary transactions
     * @param reason the start of the reason for the last of them
     * @param client the name of the client that returned it last; empty for a claim, or if unknown
     */
    public record Failure(long entry, int count, String reason, String client) {
        /** The value for no entry. */
        public static final Failure NONE = new Failure(0, 0, "", "");
    }
}
