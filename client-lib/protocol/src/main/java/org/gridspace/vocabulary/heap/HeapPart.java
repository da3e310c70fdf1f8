package org.gridspace.vocabulary.heap;

/**
 * The new contents of one part of a node (an object or array) in a heap of shared objects. Depending on the node's
 * {@link HeapKind}, the part is a slot (one field or array element) or a byte range.
 *
 * @param at the zero-based slot index, or the byte offset in a block
 * @param bytes the complete value of the slot (empty for null), or the bytes that overwrite the range of a block
 * @param bound for slots only: whether the value is bound to the session that writes it. When that session ends, the
 *     slot is cleared and all threads that wait for a signal on the node's monitor are signalled
 */
public record HeapPart(int at, byte[] bytes, boolean bound) {
    /** Creates a part that is not bound to a session. */
    public HeapPart(int at, byte[] bytes) {
        this(at, bytes, false);
    }
}
