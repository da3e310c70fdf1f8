package org.gridspace.common;

import java.lang.ref.Cleaner;

/** Runs cleanup actions for objects that the program has dropped. Its thread starts at the first use. Thread-safe. */
public final class Unreachable {
    private static final Cleaner CLEANER = Cleaner.create(DaemonThreads.named("gridspace-cleaner"));

    private Unreachable() {}

    /**
     * Runs an action once the garbage collector has found an object unreachable.
     *
     * @param action must not block, and must not refer to the object
     * @return runs the action now instead
     */
    public static Cleaner.Cleanable then(Object object, Runnable action) {
        return CLEANER.register(object, action);
    }
}
