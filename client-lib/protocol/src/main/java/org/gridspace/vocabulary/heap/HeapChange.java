package org.gridspace.vocabulary.heap;

import java.util.List;

/** The creation or modification of one node (an object or array) in a heap of shared objects. */
public sealed interface HeapChange {
    /** Returns the node ID, which is random, unique and never 0. */
    long node();

    /** Returns the new contents of the changed parts of the node. */
    List<HeapPart> parts();

    /**
     * Creates a node. Contents that no part specifies are empty or zero.
     *
     * @param node the node ID
     * @param kind the kind of node
     * @param type the Java type: a {@link SharedClassDescriptor} descriptor, or the class name of an array
     * @param length the number of slots, or of bytes for a block
     * @param parts the initial contents
     */
    record Made(long node, HeapKind kind, String type, int length, List<HeapPart> parts) implements HeapChange {
        /** Copies the list. */
        public Made {
            parts = List.copyOf(parts);
        }
    }

    /**
     * Overwrites parts of an existing node. Writing the slot after the last one appends a slot.
     *
     * @param node the node ID
     * @param parts the new contents
     */
    record Written(long node, List<HeapPart> parts) implements HeapChange {
        /** Copies the list. */
        public Written {
            parts = List.copyOf(parts);
        }
    }
}
