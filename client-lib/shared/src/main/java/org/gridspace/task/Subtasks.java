package org.gridspace.task;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What a task's subtasks take along from it: the values of its program's static fields. Programs don't need this; the grid's own parts on both sides of the
 * sandbox do.
 */
public final class Subtasks {
    private static volatile @Nullable UnaryOperator<byte[]> packing;

    private Subtasks() {}

    /** Whether subtasks are packed here; workers of the first release don't have this class. */
    public static boolean arePacked() {
        return true;
    }

    /** Says how the subtasks of the running task are packed. */
    public static void packWith(UnaryOperator<byte[]> how) {
        packing = how;
    }

    /** Whether the running task has its program's class path, so that objects go between it and its subtasks as they do between it and its program. */
    public static boolean areOfProgram() {
        return packing != null;
    }

    /** Forgets it: another task begins. */
    public static void reset() {
        packing = null;
    }

    /** A serialized subtask as it is to be sent. */
    public static byte[] packed(byte[] subtask) {
        UnaryOperator<byte[]> how = packing;
        return how == null ? subtask : how.apply(subtask);
    }
}
