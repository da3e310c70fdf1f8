package org.gridspace.server.engine.heap;

import org.gridspace.vocabulary.heap.HeapPart;

/**
 * A segment of adjacent slots or bytes of a heap node, copied on write. A chunk may be changed in place only while the
 * heap's snapshot generation (its stamp) is the same as when the chunk was created. In a later generation, a snapshot
 * or a reply may reference the chunk. Confined to the engine's thread, except for chunks captured by a snapshot.
 */
abstract class NodeChunk {
    private static final long SHARED = -1;

    private long stamp;
    private long version;

    NodeChunk(long stamp, long version) {
        this.stamp = stamp;
        this.version = version;
    }

    /** Returns whether the chunk may be changed in place under the given stamp. */
    final boolean isWritable(long now) {
        return stamp == now;
    }

    /** Marks the chunk's content as referenced elsewhere, so that it is no longer changed in place. */
    final void share() {
        stamp = SHARED;
    }

    /** Returns the heap version of the last change to this chunk. */
    final long version() {
        return version;
    }

    final void changed(long by) {
        version = by;
    }

    /** Returns a copy with the given stamp. */
    abstract NodeChunk copy(long now);

    /** Returns the accounted size, in bytes. */
    abstract long weight();

    /** Returns the part of the accounted size that does not depend on the values in slots. */
    abstract long structuralSize();

    /**
     * Writes the portion of a part that falls within this chunk. Returns the slot's previous value, or an empty array
     * for a block.
     */
    abstract byte[] write(HeapPart part, int start, long by);

    /**
     * Adds the content from position {@code from} on to the buffer. Returns the position at which to continue, or
     * {@code end} if everything was added.
     */
    abstract int gather(int start, int from, int end, NodeReadBuffer to);

    /** Returns the smallest power of two that is at least {@code size}. */
    static int roundUp(int size) {
        return size <= 1 ? 1 : Integer.highestOneBit(size - 1) << 1;
    }
}
