package org.gridspace.task;

import org.jspecify.annotations.Nullable;

/** A {@link JobSpace} could not do what its task asked for. */
public final class JobSpaceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Why. */
    public enum Reason {
        /** The space said no: another job's entry, a transaction that is over. Asking again gets the same answer. */
        REFUSED,
        /** The job has as many entries, locks, transactions or waiting calls as it may have: it may be tried again when there are fewer. */
        FULL,
        /** The thread was interrupted while it waited; nothing was taken, and its interrupt flag is set again. */
        INTERRUPTED,
        /** The session with the space is lost, or the space is: later calls fail, too, transactions are aborted, and the task runs again. */
        SPACE_LOST,
        /** The task has ended, or its worker has lost it to another one. */
        TASK_ENDED,
        /** An entry, or a state, was found that can't be read here. A taken one is lost unless a transaction holds it. */
        UNREADABLE
    }

    /** Whether the operation took effect. */
    public enum Happened {
        /** It did not, and never will. */
        NO,
        /** It did. */
        YES,
        /** Nobody can tell. */
        UNKNOWN
    }

    private final Reason reason;
    private final Happened happened;

    /** Says what happened. */
    public JobSpaceException(Reason reason, Happened happened, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.reason = reason;
        this.happened = happened;
    }

    /** Why it could not be done. */
    public Reason reason() {
        return reason;
    }

    /** Whether it took effect; if {@link Happened#NO}, it may be tried again. */
    public Happened happened() {
        return happened;
    }
}
