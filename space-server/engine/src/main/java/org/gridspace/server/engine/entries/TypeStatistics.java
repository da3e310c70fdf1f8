package org.gridspace.server.engine.entries;

import it.unimi.dsi.fastutil.longs.Long2LongLinkedOpenHashMap;
import it.unimi.dsi.fastutil.longs.Long2LongMap;

/**
 * Counts the operations on the entries of one type. Inspection clients, such as the web console, display the counts. No
 * behavior depends on the counts. From feature level 3, writes and takes are counted from the time the space reached
 * that level, and are the same on all replicas. All other counts start when this replica loads its state.
 */
public final class TypeStatistics {
    /** The feature level from which snapshots contain the write and take counts. */
    public static final int MIN_FEATURE_LEVEL = 3;

    /** The maximum number of sessions that are remembered as takers. */
    public static final int MAX_TAKERS = 64;

    private final FlowStatistics flow = new FlowStatistics();
    private long written;
    private long taken;
    private long read;
    private long bytes;
    private long bytesOnDisk;
    private long listed;
    private long takenMillis;
    private long refilledMillis;
    private long committedMillis = -1;
    private long retryCommittedMillis = -1;
    private long lastFailer;
    private long failedMillis = -1;
    private long secondFailerMillis = -1;
    private final Long2LongLinkedOpenHashMap takers = new Long2LongLinkedOpenHashMap(0);
    private long lastTaker;
    private long askedMillis;

    /** Sets the write and take counts, from which counting continues. */
    public void resume(long writes, long takes) {
        written = writes;
        taken = takes;
    }

    public FlowStatistics flow() {
        return flow;
    }

    /** Counts a write. */
    void write() {
        written++;
    }

    /** Counts a take. */
    public void take(long nowMillis) {
        taken++;
        takenMillis = nowMillis;
    }

    /** Records that a session has asked to take an entry of this type or its subtypes. */
    public void askedBy(long session, long nowMillis) {
        if (session != lastTaker || nowMillis != askedMillis) {
            lastTaker = session;
            askedMillis = nowMillis;
            takers.putAndMoveToLast(session, nowMillis);
            if (takers.size() > MAX_TAKERS) {
                takers.removeFirstLong();
            }
        }
    }

    /** Returns the time at which each of the latest takers last asked for an entry, by session. */
    public Long2LongMap takers() {
        return takers;
    }

    /** Records the commit of a claim. {@code isRetry} tells whether its entry had failed before. */
    public void committed(boolean isRetry, long nowMillis) {
        committedMillis = nowMillis;
        retryCommittedMillis = isRetry ? nowMillis : retryCommittedMillis;
    }

    /** Returns the time at which a claim was last committed, or -1. */
    public long committedMillis() {
        return committedMillis;
    }

    /** Like {@link #committedMillis}, for the claims of entries that had failed before. */
    public long retryCommittedMillis() {
        return retryCommittedMillis;
    }

    /** Records that a session has reported a failed attempt. */
    public void failedBy(long session, long nowMillis) {
        secondFailerMillis = session == lastFailer ? secondFailerMillis : failedMillis;
        lastFailer = session;
        failedMillis = nowMillis;
    }

    /** Returns the time of the latest failure of any session but the one that has failed last, or -1. */
    public long secondFailerMillis() {
        return secondFailerMillis;
    }

    /** Returns the time of the last take, or 0. */
    public long takenMillis() {
        return takenMillis;
    }

    /** Records that a delayed or dead entry has become the only available one, so that none has waited for longer. */
    public void refilled(long nowMillis) {
        refilledMillis = nowMillis;
    }

    public long refilledMillis() {
        return refilledMillis;
    }

    /** Counts an entry that a client has received in a match set or an event. */
    public void list() {
        listed++;
    }

    public long timesListed() {
        return listed;
    }

    /** Counts a read. */
    public void read() {
        read++;
    }

    /** Adjusts the total size of the fields by the given number of bytes, which may be negative. */
    void addBytes(long change) {
        bytes += change;
    }

    /** Adjusts the part of that size that is not in the heap. */
    void addBytesOnDisk(long change) {
        bytesOnDisk += change;
    }

    /** Returns the part of {@link #bytes} that is in the heap. */
    public long bytesInHeap() {
        return bytes - bytesOnDisk;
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
