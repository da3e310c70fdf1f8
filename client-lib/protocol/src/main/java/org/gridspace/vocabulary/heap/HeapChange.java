package org.gridspace.vocabulary.heap;

import java.util.List;

/** What becomes of one node. */
public sealed interface HeapChange {
    /** The node's number: random, never 0, and no other node's. */
    long node();

    /** What is in some of its parts from now on. */
    List<HeapPart> parts();

    /**
     * A new node. What no part speaks of is empty, or zeros.
     *
     * @param node its number
     * @param kind what it is
     * @param type what it is called where there are objects: as {@link SharedType} has it, or the array's class
     * @param length how many slots it has; of a block, how many bytes
     * @param parts what is in it
     */
    record Made(long node, HeapKind kind, String type, int length, List<HeapPart> parts) implements HeapChange {
        /** Copies the list. */
        public Made {
            parts = List.copyOf(parts);
        }
    }

    /**
     * Parts of a node that is there. A slot may be the one after the last: then the node has one more.
     *
     * @param node its number
     * @param parts what is in them
     */
    record Written(long node, List<HeapPart> parts) implements HeapChange {
        /** Copies the list. */
        public Written {
            parts = List.copyOf(parts);
        }
    }
}
