package org.gridspace.vocabulary.heap;

import java.util.List;

/**
 * A stretch of a node.
 *
 * @param kind what it is
 * @param type what it is called
 * @param length how many slots, or bytes, the node has
 * @param next from where the next stretch has to be read, {@code length} if this was the last
 * @param parts what is in it; what no part of a whole node speaks of is empty, or zeros
 */
public record HeapStretch(HeapKind kind, String type, int length, int next, List<HeapPart> parts) {
    /** Copies the list. */
    public HeapStretch {
        parts = List.copyOf(parts);
    }
}
