package org.gridspace.vocabulary.heap;

/**
 * One part of a node, with what is in it from now on. Which parts a node has depends on its {@link HeapKind}.
 *
 * @param at of slots: which one, counted from 0; of a block: at which byte it begins
 * @param bytes of a slot: all that it has (empty for null); of a block: what stands there instead of as many bytes
 * @param bound only of slots: belongs to the session that writes it. When that ends, the slot becomes empty, and all who wait at the node's monitor for a
 *     signal get one
 */
public record HeapPart(int at, byte[] bytes, boolean bound) {
    /** A part that belongs to nobody. */
    public HeapPart(int at, byte[] bytes) {
        this(at, bytes, false);
    }
}
