package org.gridspace.task.heap;

/**
 * Records whether this process has used any shared object. Callers can check this without loading the rest of the
 * package.
 */
public final class SharedObjectUsageFlag {
    private static volatile boolean begun;

    private SharedObjectUsageFlag() {}

    static void begin() {
        begun = true;
    }

    /** Returns whether this process has ever created or received a shared object. */
    public static boolean hasBegun() {
        return begun;
    }
}
