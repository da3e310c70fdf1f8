package org.gridspace.server.engine.entries;

/**
 * Counts the operations on the entries of one type. Inspection clients, such as the web console, display the counts. No
 * behavior depends on the counts. From feature level 3, writes and takes are counted from the time the space reached
 * that level, and are the same on all replicas. All other counts start when this replica loads its state.
 */
public final class TypeStatistics {
    /** The feature level from which snapshots contain the write and take counts. */
    public static final int MIN_FEATURE_LEVEL = 3;

    private long written;
    private long taken;
    private long read;
    private long bytes;

    /** Sets the write and take counts, from which counting continues. */
    public void resume(long writes, long takes) {
        written = writes;
        taken = takes;
    }

    /** Counts a write. */
    void write() {
        written++;
    }

    /** Counts a take. */
    public void take() {
        taken++;
    }

    /** Counts a read. */
    public void read() {
        read++;
    }

    /** Adjusts the total size of the fields by the given number of bytes, which may be negative. */
    void addBytes(long change) {
        bytes += change;
    }

    public long written() {
        return written;
    }

    public long taken() {
        return taken;
    }

    public long timesRead() {
        return read;
    }

    /** Returns the total size of the fields of the existing entries, in bytes. */
    public long bytes() {
        return bytes;
    }
}
