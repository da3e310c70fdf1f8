package org.gridspace.vocabulary.heap;

/**
 * The kind of a node (an object or array) in a heap of shared objects. The ordinal is sent and stored, so only append
 * constants.
 */
public enum HeapKind {
    /** An object, with one slot per field. It is removed when garbage collection finds it unreachable. */
    OBJECT,
    /**
     * An array of references, with one slot per element. Like a {@link #BLOCK}, it is removed as soon as no slot refers
     * to it.
     */
    ARRAY,
    /** An array of primitives, stored as bytes in big-endian order. */
    BLOCK
}
