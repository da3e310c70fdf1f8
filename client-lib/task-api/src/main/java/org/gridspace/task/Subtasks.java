package org.gridspace.task;

import java.util.function.UnaryOperator;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Holds the function that serializes a subtask together with the values of the program's static fields. For internal
 * use by Gridspace, both inside and outside the sandbox.
 */
@Internal
public final class Subtasks {
    private static volatile @Nullable UnaryOperator<byte[]> packing;

    private Subtasks() {}

    /** Sets the function that packs the subtasks of the running task. */
    public static void packWith(UnaryOperator<byte[]> how) {
        packing = how;
    }

    /** Clears the packing function before another task starts. */
    public static void reset() {
        packing = null;
    }

    /**
     * Returns a serialized subtask in the form in which it is sent. The bytes are unchanged if no packing function is
     * set.
     */
    public static byte[] packed(byte[] subtask) {
        UnaryOperator<byte[]> how = packing;
        return how == null ? subtask : how.apply(subtask);
    }
}
