package org.gridspace.travel;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Holds the function that serializes a subtask together with the values of the program's static fields. For internal
 * use by Gridspace, both inside and outside the sandbox.
 */
@Internal
public final class Subtasks {
    private static volatile @Nullable Supplier<UnaryOperator<byte[]>> packing;

    private Subtasks() {}

    /** Sets the source of the functions that pack the subtasks of the running task. */
    public static void packWith(Supplier<UnaryOperator<byte[]>> how) {
        packing = how;
    }

    /** Clears the packing function before another task starts. */
    public static void reset() {
        packing = null;
    }

    /**
     * Returns the function that gives a serialized subtask the form in which it is sent. The function has a copy of the
     * static values, so any thread can call it later. It leaves the bytes unchanged if no packing function is set.
     */
    public static UnaryOperator<byte[]> packer() {
        Supplier<UnaryOperator<byte[]>> how = packing;
        return how == null ? UnaryOperator.identity() : how.get();
    }
}
