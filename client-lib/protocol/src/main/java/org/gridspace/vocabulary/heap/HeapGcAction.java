package org.gridspace.vocabulary.heap;

import java.util.List;

/**
 * A garbage collection message for a heap of shared objects. With it, a process (the
 * {@linkplain HeapStep#holder holder}) reports the nodes that it references, pins nodes or requests a collection. The
 * message is the last action of a {@link HeapStep} and never blocks.
 */
public sealed interface HeapGcAction extends HeapStep.Wait {
    /** Returns the IDs of the affected nodes. IDs that are not in the heap are ignored. */
    default List<Long> nodes() {
        return List.of();
    }

    /**
     * Reports the nodes that the process references, in response to {@link HeapRound#asked}. The process determines
     * them after it has applied all changes up to the start of that collection.
     *
     * @param round the collection that requested the report
     * @param nodes some or all of the referenced nodes
     * @param isLast whether this message completes the report
     */
    record Has(long round, List<Long> nodes, boolean isLast) implements HeapGcAction {
        /** Copies the list. */
        public Has {
            nodes = List.copyOf(nodes);
        }
    }

    /** Pins or unpins objects that are referenced by serialized data outside the heap. */
    record Pin(Pinning how, List<Long> nodes) implements HeapGcAction {
        /** Copies the list. */
        public Pin {
            nodes = List.copyOf(nodes);
        }
    }

    /** The kind of pin operation. The ordinal is sent and stored, so only append constants. */
    enum Pinning {
        /**
         * Pins the object for the lifetime of the heap, because it is unknown who will read the serialized data and
         * when.
         */
        FOR_GOOD,
        /** Adds a pin that lasts until the serialized data, such as a task's result, is read. */
        UNTIL_READ,
        /** Removes one pin, because the process has read the serialized data and now references the object directly. */
        READ
    }

    /**
     * Requests a thorough garbage collection because the heap was full.
     *
     * @param after an epoch; any thorough collection that started after it satisfies the request
     */
    record Collect(long after) implements HeapGcAction {}
}
