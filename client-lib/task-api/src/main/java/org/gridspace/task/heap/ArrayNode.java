package org.gridspace.task.heap;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * This process's bookkeeping for one array that is shared between processes. Accesses to array elements are not
 * intercepted. An array that the program may reference is therefore compared with its last known contents when changes
 * are published, and refreshed when the changes of other processes must become visible. Guarded by the heap lock.
 */
final class ArrayNode extends LocalNode {
    /** The array's class name, as returned by {@link Class#getName}. */
    final String type;

    final int length;
    /** Whether the program may hold a reference to the array in a variable. */
    boolean exposed;
    /** For a primitive array, the last known elements in the space. Null for other arrays. */
    final @Nullable Object copy;
    /** For a reference array, the last known elements in the space, in encoded form. Empty for primitive arrays. */
    final byte[][] known;
    /** The elements that correspond to the encoded values in {@link #known}. Compared by identity only. */
    private final @Nullable Object[] elements;

    private final Handle handle;

    /** A weak identity key for looking up the node of an array. */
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

    /**
     * A weak reference to an element. A strong reference could lead back to the array and prevent its garbage
     * collection.
     */
    private static final class WeakElement extends WeakReference<Object> {
        WeakElement(Object element) {
            super(element);
        }
    }

    ArrayNode(LocalHeap heap, long number, Object array, ReferenceQueue<Object> queue) {
        super(heap, number);
        this.type = array.getClass().getName();
        this.handle = new Handle(array, number, queue);
        if (PrimitiveArrays.isPrimitiveArray(type)) {
            this.length = java.lang.reflect.Array.getLength(array);
            this.copy = PrimitiveArrays.copy(array);
            this.known = new byte[0][];
            this.elements = new Object[0];
        } else {
            this.length = ((Object[]) array).length;
            this.copy = null;
            this.known = new byte[length][];
            this.elements = new Object[length];
            Arrays.fill(known, SlotCodec.NULL);
        }
    }

    @Override
    byte[][] slots() {
        return known;
    }

    /** Returns whether the given element is the same instance as the one whose encoding is known at this index. */
    boolean isKnownElement(int at, @Nullable Object element) {
        Object knownElement = elements[at];
        return knownElement == element
                || element != null && knownElement instanceof WeakElement weak && weak.refersTo(element);
    }

    /** Records the element whose encoding is known at this index, and returns an action that undoes this. */
    Runnable setKnownElement(int at, @Nullable Object element) {
        Object before = elements[at];
        boolean isValue = element != null
                && SlotCodec.hasFixedEncoding(element)
                && !(element instanceof HeapObject || element.getClass().isArray());
        elements[at] = element == null || isValue ? element : new WeakElement(element);
        return () -> elements[at] = before;
    }

    Handle handle() {
        return handle;
    }

    /** Discards the local state, including changes to the array that have not been published. */
    @Override
    void discard() {
        super.discard();
        Object array = array();
        if (copy != null && array != null) {
            System.arraycopy(array, 0, copy, 0, length);
        }
        Arrays.fill(known, SlotCodec.UNKNOWN);
        if (copy == null && array instanceof Object[] now) {
            for (int at = 0; at < length; at++) {
                setKnownElement(at, now[at]);
            }
        }
    }

    /** Returns the array, or null if it has been garbage collected. */
    @Nullable
    Object array() {
        return handle.get();
    }
}
