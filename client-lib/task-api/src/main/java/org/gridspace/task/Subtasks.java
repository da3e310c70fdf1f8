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

    /**
     * Returns true to indicate that this worker supports packing subtasks. Workers of the first release do not have
     * this class.
     */
    public static boolean arePacked() {
        return true;
    }

    /** Sets the function that packs the subtasks of the running task. */
    public static void packWith(UnaryOperator<byte[]> how) {
        packing = how;
    }

    /**
     * Returns whether the running task has its program's class path. If so, objects are serialized between the task and
     * its subtasks in the same way as between the task and its master.
     */
    public static boolean areOfProgram() {
        return packing != null;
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
