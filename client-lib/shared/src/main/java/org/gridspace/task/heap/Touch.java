package org.gridspace.task.heap;

/**
 * What one thread has done to one shared object since it last gave up its changes. The thread alone sets marks, without a lock; others only look at the fields that are
 * marked.
 */
final class Touch {
    private static final int LAST = Long.SIZE - 1;

    final Thread thread;
    final ObjectNode node;
    /** Fields that were written, or whose values were handed out and may have been changed in place; the last bit stands for all from there on. */
    long written;
    /** Those that are volatile: the space gets them even if it has the same already, as another process may be changing that. */
    long through;
    /** Fields whose arrays were handed out. */
    long lent;
    /** As of which arrival of changed arrays. */
    int arrivals;

    Touch(Thread thread, ObjectNode node) {
        this.thread = thread;
        this.node = node;
    }

    static long bit(int field) {
        return 1L << Math.min(field, LAST);
    }

    boolean isThrough(int field) {
        return (through & bit(field)) != 0;
    }

    boolean hasWritten(int field) {
        return (written & bit(field)) != 0;
    }
}
