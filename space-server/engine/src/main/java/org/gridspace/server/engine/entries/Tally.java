package org.gridspace.server.engine.entries;

/**
 * What has happened to the entries of one type, for who looks into the space: nothing depends on it. From level 3 on all replicas have counted the same writes and takes, since the space rose to
 * that; all else is counted since this replica has its state.
 */
public final class Tally {
    /** From which level on images have writes and takes. */
    public static final int KEPT_SINCE = 3;

    private long written;
    private long taken;
    private long read;
    private long bytes;

    /** Counts on from these. */
    public void resume(long writes, long takes) {
        written = writes;
        taken = takes;
    }

    /** An entry was written. */
    void write() {
        written++;
    }

    /** An entry was given away. */
    public void take() {
        taken++;
    }

    /** An entry was shown. */
    public void read() {
        read++;
    }

    /** Fields of so many bytes have come, or have gone. */
    void weigh(long change) {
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

    /** How many bytes the fields of all that is there have. */
    public long bytes() {
        return bytes;
    }
}
