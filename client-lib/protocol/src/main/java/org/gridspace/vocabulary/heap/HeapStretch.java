package org.gridspace.vocabulary.heap;

import java.util.List;

/**
 * One segment of a large shared object or array (a heap node), as returned for a {@link HeapReading}.
 *
 * @param kind the kind of node
 * @param type the Java type of the node
 * @param length the total number of slots or bytes in the node
 * @param next the position at which the next segment starts; {@code length} if this is the last segment
 * @param parts the contents; when the whole node is read, anything that no part specifies is empty or zero
 */
public record HeapStretch(HeapKind kind, String type, int length, int next, List<HeapPart> parts) {
    /** Copies the list. */
    public HeapStretch {
        parts = List.copyOf(parts);
    }
}
