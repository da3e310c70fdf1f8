package org.gridspace.server.engine.heap;

import org.gridspace.vocabulary.heap.HeapPart;

/**
 * Neighbouring slots or bytes of a node. Changed in place only under the stamp that it was made with: an image or an answer may have it otherwise. Confined to
 * the engine's thread, but for what an image has caught.
 */
abstract class Chunk {
    private static final long SHARED = -1;

    private long stamp;
    private long version;

    Chunk(long stamp, long version) {
        this.stamp = stamp;
        this.version = version;
    }

    /** Whether it may be changed in place. */
    final boolean isOwn(long now) {
        return stamp == now;
    }

    /** Somebody keeps what is in it: it isn't changed in place any more. */
    final void share() {
        stamp = SHARED;
    }

    /** The last change in it. */
    final long version() {
        return version;
    }

    final void changed(long by) {
        version = by;
    }

    /** The same for another stamp. */
    abstract Chunk copy(long now);

    /** As how much it counts. */
    abstract long weight();

    /** The part of its weight that doesn't depend on what is in slots. */
    abstract long frame();

    /** Writes a part, or what of it is in here; answers what a slot had before, and nothing for a block. */
    abstract byte[] write(HeapPart part, int start, long by);

    /** Adds what is in it from a place on; answers where to go on, at its end if that was all. */
    abstract int gather(int start, int from, int end, Gathering to);

    /** The power of two that is at least so much. */
    static int roundUp(int size) {
        return size <= 1 ? 1 : Integer.highestOneBit(size - 1) << 1;
    }
}
