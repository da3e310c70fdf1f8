package org.gridspace.task.heap;

import org.jspecify.annotations.Nullable;

/** Something that a thread wanted with shared objects didn't work. */
public class HeapFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** Why. */
    public enum Reason {
        /** A monitor that the thread was in was lost: this process wasn't heard of for too long. Nothing of the step was done. */
        LOST,
        /** To wait would have no end, as others wait for this thread. Nothing was done. */
        DEADLOCK,
        /** The heap isn't there, or no longer: its job has ended. */
        ENDED,
        /** An array that is referred to isn't there any more. Nothing was done. */
        MISSING,
        /** A node was read that has changed meanwhile. */
        CHANGED,
        /** The heap, or the space, has no room. Nothing was done. */
        FULL,
        /** The space can't be reached, and whether the step was done isn't known. */
        UNREACHABLE,
        /** The space refuses it for another reason, or doesn't know shared objects yet. Nothing was done. */
        REFUSED
    }

    /** Says why, in words too. */
    public HeapFailure(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Why. */
    public Reason reason() {
        return reason;
    }
}
