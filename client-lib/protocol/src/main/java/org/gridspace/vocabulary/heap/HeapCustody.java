package org.gridspace.vocabulary.heap;

import java.util.List;

/** What a {@linkplain HeapStep#holder holder} says so that the space knows which nodes are garbage. It ends a step, and waits for nothing. From level 3 on. */
public sealed interface HeapCustody extends HeapStep.Wait {
    /** The nodes that it is about; numbers that the heap doesn't have are passed over. */
    default List<Long> nodes() {
        return List.of();
    }

    /**
     * Nodes that the process has, in answer to {@link HeapRound#asked}. It has looked after it had taken in all changes up to that one.
     *
     * @param round which collection has asked
     * @param nodes some of them, or all
     * @param isLast whether there are no more
     */
    record Has(long round, List<Long> nodes, boolean isLast) implements HeapCustody {
        /** Copies the list. */
        public Has {
            nodes = List.copyOf(nodes);
        }
    }

    /** Objects that bytes refer to which are in no heap. */
    record Pin(Pinning how, List<Long> nodes) implements HeapCustody {
        /** Copies the list. */
        public Pin {
            nodes = List.copyOf(nodes);
        }
    }

    /** How long an object is pinned. The ordinal is stored and travels: append only. */
    enum Pinning {
        /** As long as the heap is there: nobody knows who reads these bytes, and when. */
        FOR_GOOD,
        /** Once more, until the bytes are read, as a task's result is. */
        UNTIL_READ,
        /** Once less: the process has read such bytes, and has the object as any other. */
        READ
    }

    /**
     * Asks for a thorough collection, as there was no room for something.
     *
     * @param after one that has begun after this change will do
     */
    record Collect(long after) implements HeapCustody {}
}
