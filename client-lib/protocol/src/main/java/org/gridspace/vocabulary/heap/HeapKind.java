package org.gridspace.vocabulary.heap;

/** What a node of a heap is. The ordinal is stored and travels: append only. */
public enum HeapKind {
    /** An object: a slot for each field. It goes when a collection finds that nothing reaches it. */
    OBJECT,
    /** An array of anything but primitives: a slot for each element. It goes when no slot refers to it any more, as a {@link #BLOCK} does. */
    ARRAY,
    /** An array of primitives: bytes, in big-endian order. */
    BLOCK
}
