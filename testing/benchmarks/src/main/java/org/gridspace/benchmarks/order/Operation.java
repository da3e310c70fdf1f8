package org.gridspace.benchmarks.order;

/** What programs ask a space for, when the cost of single calls is compared. Done in this order, they leave a space as they found it. */
public enum Operation {
    /** Writes entries. */
    WRITE("write"),
    /** Reads one of many by its key. */
    READ("read"),
    /** Asks by a key that nothing has. */
    MISS("take that finds nothing"),
    /** Takes them again. */
    TAKE("take"),
    /** Without waiting for answers. */
    ASYNCHRONOUS("write + take, asynchronous"),
    /** A hundred entries are written and taken in two calls. */
    BATCH("write + take, 100 entries a call"),
    /** What one thread writes another one waits for. */
    HAND_OFF("write + blocked take"),
    /** What is written is heard of and taken. */
    EVENT("write + event + take"),
    /** A transaction with a take and a write. */
    TRANSACTION("begin + take + write + commit"),
    /** A lock that is free. */
    LOCK("lock + unlock");

    private final String text;

    Operation(String text) {
        this.text = text;
    }

    /** What the table calls it. */
    public String text() {
        return text;
    }
}
