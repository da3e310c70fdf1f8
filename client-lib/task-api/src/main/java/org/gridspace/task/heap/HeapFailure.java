package org.gridspace.task.heap;

import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/** Thrown when an operation on shared objects fails. */
@PublicApi
public class HeapFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Reason reason;

    /** The reason for the failure. */
    public enum Reason {
        /**
         * A monitor that the thread held was lost because this process was unreachable for too long. The operation had
         * no effect.
         */
        LOST,
        /**
         * Waiting would cause a deadlock because other threads are waiting for this one. The operation had no effect.
         */
        DEADLOCK,
        /** The heap does not exist, or no longer exists because its job has ended. */
        ENDED,
        /** The task must not run, because an earlier attempt has changed shared state. */
        RERUN,
        /** The job has lost a task that had changed shared state, so a wait might never end. */
        PARTNER_LOST,
        /** A referenced array or object no longer exists. The operation had no effect. */
        MISSING,
        /** A node changed while it was being read. */
        CHANGED,
        /** The heap or the space is full. The operation had no effect. */
        FULL,
        /** The space cannot be reached. It is not known whether the operation took effect. */
        UNREACHABLE,
        /**
         * The space rejected the operation for another reason, or does not support shared objects yet. The operation
         * had no effect.
         */
        REFUSED
    }

    /** Creates an exception with the given reason, detail message and cause, which may be null. */
    public HeapFailure(Reason reason, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
    }

    /** Returns the reason for the failure. */
    public Reason reason() {
        return reason;
    }
}
