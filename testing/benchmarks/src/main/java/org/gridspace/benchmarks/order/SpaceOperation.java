package org.gridspace.benchmarks.order;

/**
 * The operations whose CPU cost is compared between two Gridspace releases. Running all of them in declaration order
 * leaves the space unchanged.
 */
public enum SpaceOperation {
    /** Writes entries. */
    WRITE("write"),
    /** Reads one of many entries by key. */
    READ("read"),
    /** Attempts a take with a key that no entry has. */
    MISS("take that finds nothing"),
    /** Takes the entries that {@link #WRITE} wrote. */
    TAKE("take"),
    /** Writes and takes without waiting for replies. */
    ASYNCHRONOUS("write + take, asynchronous"),
    /** Writes 100 entries in one call and takes them in another. */
    BATCH("write + take, 100 entries a call"),
    /** Writes an entry that another thread is waiting for. */
    HAND_OFF("write + blocked take"),
    /** Writes an entry, receives the event for it, and takes it. */
    EVENT("write + event + take"),
    /** Runs a transaction with a take and a write. */
    TRANSACTION("begin + take + write + commit"),
    /** Acquires and releases an uncontended lock. */
    LOCK("lock + unlock");

    private final String text;

    SpaceOperation(String text) {
        this.text = text;
    }

    /** Returns the label of the operation in the table. */
    public String text() {
        return text;
    }
}
