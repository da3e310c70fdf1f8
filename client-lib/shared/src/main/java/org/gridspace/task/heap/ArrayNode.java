package org.gridspace.task.heap;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * What a process knows of an array. Nobody says when an element is read or written; so an array that was handed out is compared when changes are given up, and brought up to date
 * when others' are to be seen. Guarded by the heap's lock.
 */
final class ArrayNode extends Node {
    /** As {@link Class#getName} says it. */
    final String type;

    final int length;
    /** Whether the program may have it in a variable. */
    boolean lent;
    /** Of primitives: the elements as the space has them, as far as this process knows; else null. */
    final @Nullable Object copy;
    /** Of others: the same, as bytes; else empty. */
    final byte[][] known;
    /** Which elements had these bytes; compared by identity only. */
    private final @Nullable Object[] elements;

    private final Handle handle;

    /** Finds the node of an array, by identity, as long as the array is there. */
    static final class Handle extends WeakReference<Object> {
        final int hash;
        final long number;

        Handle(Object array, long number, @Nullable ReferenceQueue<Object> queue) {
            super(array, queue);
            this.hash = System.identityHashCode(array);
            this.number = number;
        }

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(Object other) {
            return this == other || other instanceof Handle that && get() != null && get() == that.get();
        }
    }

    /** In the place of an element that may lead back to the array, which then would never be forgotten. */
    private static final class Element extends WeakReference<Object> {
        Element(Object element) {
            super(element);
        }
    }

    ArrayNode(Heap heap, long number, Object array, ReferenceQueue<Object> queue) {
        super(heap, number);
        this.type = array.getClass().getName();
        this.handle = new Handle(array, number, queue);
        if (Blocks.isBlock(type)) {
            this.length = java.lang.reflect.Array.getLength(array);
            this.copy = Blocks.copy(array);
            this.known = new byte[0][];
            this.elements = new Object[0];
        } else {
            this.length = ((Object[]) array).length;
            this.copy = null;
            this.known = new byte[length][];
            this.elements = new Object[length];
            Arrays.fill(known, Slots.NULL);
        }
    }

    @Override
    byte[][] slots() {
        return known;
    }

    /** Whether that is the very element whose bytes are known. */
    boolean had(int at, @Nullable Object element) {
        Object its = elements[at];
        return its == element || element != null && its instanceof Element weak && weak.refersTo(element);
    }

    /** That is the element whose bytes are known; answers what undoes that. */
    Runnable has(int at, @Nullable Object element) {
        Object before = elements[at];
        boolean isValue = element != null
                && Slots.isFixed(element)
                && !(element instanceof HeapObject || element.getClass().isArray());
        elements[at] = element == null || isValue ? element : new Element(element);
        return () -> elements[at] = before;
    }

    Handle handle() {
        return handle;
    }

    /** What is in it now isn't to be, either. */
    @Override
    void discard() {
        super.discard();
        Object array = array();
        if (copy != null && array != null) {
            System.arraycopy(array, 0, copy, 0, length);
        }
        Arrays.fill(known, Slots.UNKNOWN);
        if (copy == null && array instanceof Object[] now) {
            for (int at = 0; at < length; at++) {
                has(at, now[at]);
            }
        }
    }

    /** The array; null if the program has forgotten it. */
    @Nullable
    Object array() {
        return handle.get();
    }
}
