package org.gridspace.task.heap;

/** Whether this process has any shared objects: whoever only wants to know that needn't load more. */
public final class SharedUse {
    private static volatile boolean begun;

    private SharedUse() {}

    static void begin() {
        begun = true;
    }

    /** Whether there was ever one. */
    public static boolean hasBegun() {
        return begun;
    }
}
