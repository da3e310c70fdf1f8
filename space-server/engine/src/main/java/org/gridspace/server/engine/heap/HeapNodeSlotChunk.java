package org.gridspace.server.engine.heap;

import java.util.Arrays;
import org.gridspace.vocabulary.heap.HeapLimits;
import org.gridspace.vocabulary.heap.HeapPart;

/**
 * A segment of a shared heap node that stores values in slots. Each slot also records the heap version at which it last
 * changed.
 */
final class HeapNodeSlotChunk extends NodeChunk {
    /** Maximum number of slots in a chunk. */
    static final int SLOTS = 32;

    static final byte[] EMPTY = {};

    private byte[][] values;
    private long[] versions;
    private long bytes;

    HeapNodeSlotChunk(long stamp) {
        super(stamp, 0);
        values = new byte[0][];
        versions = new long[0];
    }

    private HeapNodeSlotChunk(HeapNodeSlotChunk other, long stamp) {
        super(stamp, other.version());
        values = other.values.clone();
        versions = other.versions.clone();
        bytes = other.bytes;
    }

    @Override
    NodeChunk copy(long now) {
        return new HeapNodeSlotChunk(this, now);
    }

    @Override
    long weight() {
        return bytes + structuralSize();
    }

    @Override
    long structuralSize() {
        return (long) HeapLimits.SLOT_BYTES * values.length;
    }

    /** Returns the structural size of a chunk that uses the given number of slots. */
    static long structuralSize(int slots) {
        return (long) HeapLimits.SLOT_BYTES * roundUp(slots);
    }

    @Override
    byte[] write(HeapPart part, int start, long by) {
        return set(part.at() - start, part.bytes(), by);
    }

    /** Sets the value of a slot and returns the previous value. */
    byte[] set(int slot, byte[] value, long by) {
        if (slot >= values.length) {
            int before = values.length;
            values = Arrays.copyOf(values, roundUp(slot + 1));
            Arrays.fill(values, before, values.length, EMPTY);
            versions = Arrays.copyOf(versions, values.length);
        }
        byte[] old = values[slot];
        values[slot] = value;
        versions[slot] = by;
        bytes += value.length - old.length;
        changed(Math.max(version(), by));
        return old;
    }

    @Override
    int gather(int start, int from, int end, NodeReadBuffer to) {
        if (version() <= to.since()) {
            return end;
        }
        for (int slot = from - start; slot < values.length; slot++) {
            boolean wanted = versions[slot] > to.since() && (to.since() > 0 || values[slot].length > 0);
            if (wanted && !to.add(new HeapPart(start + slot, values[slot]))) {
                return start + slot;
            }
        }
        return end;
    }

    int size() {
        return values.length;
    }

    byte[] value(int slot) {
        return values[slot];
    }

    /** Returns the version of a slot's last change, or 0 if it has never been written. */
    long versionOf(int slot) {
        return versions[slot];
    }
}
