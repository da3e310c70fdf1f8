package org.gridspace.task.heap;

/**
 * Records which fields of one shared object a thread has accessed since it last published its changes. Only that thread
 * sets the marks, without locking. Other threads only read the marked fields.
 */
final class DirtyFields {
    private static final int LAST = Long.SIZE - 1;

    final Thread thread;
    final ObjectNode node;
    /**
     * Bit set of the fields that were written, or whose mutable values were read and may have been modified in place.
     * The last bit covers all remaining fields.
     */
    long written;
    /**
     * Bit set of the written volatile fields. They are sent even if they look unchanged, because another process may be
     * changing them.
     */
    long writeThrough;
    /** Bit set of the fields whose arrays were exposed to the program. */
    long exposed;
    /** The heap's array invalidation count at the time those arrays were exposed. */
    int invalidations;
    /** Whether the thread has accessed the object while it held no shared object's monitor. */
    boolean isOutsideMonitor;

    DirtyFields(Thread thread, ObjectNode node) {
        this.thread = thread;
        this.node = node;
    }

    static long bit(int field) {
        return 1L << Math.min(field, LAST);
    }

    boolean isWriteThrough(int field) {
        return (writeThrough & bit(field)) != 0;
    }

    boolean hasWritten(int field) {
        return (written & bit(field)) != 0;
    }
}
