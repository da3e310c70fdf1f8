package org.gridspace.server.engine.command;

/** What is known of a space beside its state, by whoever drives the engine. Moments are in milliseconds of space time, 0 if they aren't known. */
public interface Notes {
    /** What time it is: when the last command was applied may be long ago. */
    long nowMillis();

    /** Since when it's noted. */
    long sinceMillis();

    /** When the entry with that number was written. */
    long entryWritten(long entry);

    /** When the request with that place among those that wait began to. */
    long waitBegan(long order);

    /** When the transaction with that number began; of one that belongs to no session, when it was used first. */
    long transactionBegan(long transaction);

    /** The session under whose hands a transaction is that belongs to none: which acted under it last; 0 if that isn't known. It may have ended. */
    long actorUnder(long transaction);

    /** Since when the client of a session isn't connected. */
    long lostMillis(long session);

    /** What the client of a session calls itself; empty if it hasn't said. */
    String nameOf(long session);

    /** From where the client of a session is connected, or was last. */
    String addressOf(long session);

    /** How much room there is for entries. */
    Room room();

    /**
     * Room for entries, in bytes.
     *
     * @param heapUsed what lives in the heap
     * @param heapMost how much may, before writes are refused
     * @param diskFree what is free where the space is kept
     * @param diskSize how much there is altogether; 0 if it's in memory only
     */
    record Room(long heapUsed, long heapMost, long diskFree, long diskSize) {}
}
