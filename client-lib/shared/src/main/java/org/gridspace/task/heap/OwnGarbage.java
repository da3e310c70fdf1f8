package org.gridspace.task.heap;

/**
 * Has this JVM collect its garbage: until then nobody knows which shared objects the program has forgotten, and one that is idle would never find out. That stops the program, so it's done for a small
 * share of the time only. One for the JVM, as its collector is. Thread-safe.
 */
final class OwnGarbage {
    /** How many times as long as the last one took the program goes on before the next, unless somebody waits for room. */
    private static final int PAUSE = 10;

    private static long endNanos = System.nanoTime(); // guarded by the class, as the next
    private static long tookNanos;

    private OwnGarbage() {}

    /** Now, or not at all. */
    static synchronized void collect(boolean isNeeded) {
        long start = System.nanoTime();
        if (isNeeded || start - endNanos >= PAUSE * tookNanos) {
            System.gc();
            endNanos = System.nanoTime();
            tookNanos = endNanos - start;
        }
    }
}
