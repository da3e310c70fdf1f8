package org.gridspace.server.engine.command;

import org.gridspace.entry.EntryType;
import org.gridspace.insight.Answer;

/**
 * Gives inspection clients, such as the web console, information that is not part of a space's replicated state.
 * Implemented by the code that drives the engine. Times are in milliseconds on the space's clock ({@link SpaceTime}),
 * or 0 if unknown.
 */
public interface InspectionMetadata {
    /** Returns the current time, which may be much later than the time of the last command. */
    long nowMillis();

    /** Returns the current time in milliseconds since the epoch, which space time may lag behind. */
    default long timeOfDayMillis() {
        return nowMillis();
    }

    /** Returns the time since which this information has been recorded. */
    long sinceMillis();

    /** Returns the time at which the given entry was written. */
    long entryWritten(long entry);

    /** Returns the time at which the blocked request with the given ID started to wait. */
    long waitBegan(long order);

    /**
     * Returns the time at which the given transaction started, or at which it was first used if it belongs to no
     * session.
     */
    long transactionBegan(long transaction);

    /**
     * For a transaction that belongs to no session, returns the session that last used it, or 0 if unknown. That
     * session may have ended.
     */
    long lastSessionOf(long transaction);

    /** Returns the time at which the session's client disconnected. */
    long disconnectedSinceMillis(long session);

    /** Returns the name that the session's client reported, or an empty string if it reported none. */
    String nameOf(long session);

    /** Returns the address from which the session's client is, or was last, connected. */
    String addressOf(long session);

    /** Returns whether an entry has contents of a job that does not belong to the given owner. */
    default boolean isOfOtherJob(String owner, EntryType type, byte[] fields) {
        return false;
    }

    /** Returns the memory and disk capacity for entries. */
    Capacity capacity();

    /** Returns what the space refuses at present for lack of room. */
    default Answer.Shortage shortage() {
        return Answer.Shortage.NONE;
    }

    /** Returns whether a take or a read may now move entries of the given size from the disk into the heap. */
    default boolean hasRoomToLoad(long bytes, boolean takes) {
        return true;
    }

    /** Returns the heap that the data takes, and the reserve on the disk. */
    default Answer.Room room() {
        return new Answer.Room(0, 0);
    }

    /**
     * The memory and disk capacity for entries, in bytes.
     *
     * @param heapUsed the size of the live objects in the JVM heap
     * @param heapLimit the heap usage above which writes are refused
     * @param diskFree the free space on the disk that stores the space
     * @param diskSize the size of that disk, or 0 if the space is only in memory
     */
    record Capacity(long heapUsed, long heapLimit, long diskFree, long diskSize) {}
}
