package org.gridspace.task;

import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/** Thrown when a {@link JobSpace} cannot perform an operation that a task requested. */
@PublicApi
public final class JobSpaceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason for the failure. */
    public enum Reason {
        /**
         * The space rejected the request, for example because the entry belongs to another job or the transaction has
         * ended. A retry will be rejected too.
         */
        REFUSED,
        /**
         * The job has reached its limit of entries, locks, transactions or waiting calls. The operation can be retried
         * when there are fewer.
         */
        FULL,
        /**
         * The thread was interrupted while waiting. No entry was taken, and the thread's interrupt flag is set again.
         */
        INTERRUPTED,
        /**
         * The space, or the session with it, was lost. Later calls also fail, open transactions are aborted, and the
         * task will be run again.
         */
        SPACE_LOST,
        /** The task has ended or has been reassigned to another worker. */
        TASK_ENDED,
        /**
         * An entry or checkpoint was found but cannot be deserialized in this process. An entry that was taken is lost
         * unless it was taken in a transaction.
         */
        UNREADABLE
    }

    /** Indicates whether the failed operation took effect. */
    public enum Happened {
        /** The operation did not take effect and never will. */
        NO,
        /** The operation took effect. */
        YES,
        /** It is not known whether the operation took effect. */
        UNKNOWN
    }

    private final Reason reason;
    private final Happened happened;

    /**
     * Creates an exception.
     *
     * @param reason the reason for the failure
     * @param happened whether the operation took effect
     * @param message the detail message
     * @param cause the cause, or null if there is none
     */
    public JobSpaceException(Reason reason, Happened happened, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.happened = happened;
    }

    /** Returns the reason for the failure. */
    public Reason reason() {
        return reason;
    }

    /**
     * Returns whether the operation took effect. If the result is {@link Happened#NO}, the operation is safe to retry.
     */
    public Happened happened() {
        return happened;
    }
}
