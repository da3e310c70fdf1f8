package org.gridspace.benchmarks.client;

import java.util.function.LongUnaryOperator;
import org.gridspace.task.SharedObject;
import org.jspecify.annotations.Nullable;

/**
 * A doubly linked list of shared objects that each hold a number. {@link SharedRootObject} loads this class with its
 * bytecode rewritten (woven), so that all processes share its fields.
 */
public final class SharedLinkedList extends SharedObject implements LongUnaryOperator {
    private static final long serialVersionUID = 1L;

    private @Nullable Link first;

    private static final class Link extends SharedObject {
        private static final long serialVersionUID = 1L;

        private long number;
        private @Nullable Link next;

        @SuppressWarnings("UnusedVariable") // creates reference cycles
        private @Nullable Link before;
    }

    /**
     * Replaces all nodes with {@code links} new ones, and returns the sum of their numbers. The number of each new node
     * is one higher than that of the node it replaces.
     */
    @Override
    public synchronized long applyAsLong(long links) {
        Link old = first;
        Link last = null;
        long sum = 0;
        for (long i = 0; i < links; i++) {
            var link = new Link();
            link.number = (old == null ? 0 : old.number) + 1;
            link.before = last;
            if (last == null) {
                first = link;
            } else {
                last.next = link;
            }
            last = link;
            old = old == null ? null : old.next;
            sum += link.number;
        }
        return sum;
    }
}
