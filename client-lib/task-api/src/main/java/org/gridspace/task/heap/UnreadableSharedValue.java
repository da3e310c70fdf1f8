package org.gridspace.task.heap;

import org.gridspace.vocabulary.heap.HeapReference;
import org.jspecify.annotations.Nullable;

/**
 * Takes the place of a value in a {@link Cell} that this process cannot deserialize, for example because its class has
 * changed. It keeps the stored bytes, so the value survives changes to its neighbors. Thread-safe.
 */
public final class UnreadableSharedValue {
    private final LocalHeap heap;
    private final byte[] slot;
    private final IllegalArgumentException problem;
    /** This placeholder, until a later attempt has read the value. */
    private volatile @Nullable Object value = this;

    private UnreadableSharedValue(LocalHeap heap, byte[] slot, IllegalArgumentException problem) {
        this.heap = heap;
        this.slot = slot;
        this.problem = problem;
    }

    /** Returns the value in a slot, or a placeholder. */
    static @Nullable Object read(LocalHeap heap, byte[] slot) {
        try {
            return heap.slotCodec().read(slot);
        } catch (IllegalArgumentException e) {
            return new UnreadableSharedValue(heap, slot, e);
        }
    }

    /** Replaces a placeholder whose value has become readable, for example because its class has arrived. */
    static @Nullable Object retry(@Nullable Object stored) {
        if (!(stored instanceof UnreadableSharedValue placeholder)) {
            return stored;
        }
        if (placeholder.value instanceof UnreadableSharedValue && placeholder.slot[0] == HeapReference.VALUE) {
            Object again = read(placeholder.heap, placeholder.slot);
            placeholder.value = again instanceof UnreadableSharedValue ? placeholder : again;
        }
        return placeholder.value;
    }

    /**
     * Returns its argument, unless that is a placeholder.
     *
     * @param remedy the sentences that end the exception's message
     * @throws IllegalArgumentException for a placeholder
     */
    public static @Nullable Object require(@Nullable Object stored, String remedy) {
        if (stored instanceof UnreadableSharedValue placeholder) {
            throw new IllegalArgumentException(placeholder + ". " + remedy, placeholder.problem);
        }
        return stored;
    }

    /** Returns the stored bytes, whose references are valid only in their own heap. */
    byte[] slotIn(LocalHeap target) {
        if (target != heap) {
            throw new IllegalArgumentException(toString(), problem);
        }
        return slot;
    }

    @Override
    public String toString() {
        return "cannot read a value that another process stored in a shared object: " + problem.getMessage();
    }
}
