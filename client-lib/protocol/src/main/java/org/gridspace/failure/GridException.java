package org.gridspace.failure;

import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * Base class of the unchecked exceptions that grid operations throw. Every exception reports
 * {@linkplain #happened() whether the operation took effect} and
 * {@linkplain #isRetrySafe() whether it is safe to retry}.
 */
@PublicApi
public abstract sealed class GridException extends RuntimeException
        permits EntryUnusable,
                GridUnavailable,
                PolicyDenied,
                RequestDenied,
                ResidentLost,
                SessionLost,
                TaskFailed,
                TransactionEnded,
                WorkerLost {
    private static final long serialVersionUID = 1L;

    /** Indicates whether a failed operation took effect. */
    public enum Happened {
        /** The operation did not take effect and never will. */
        NO,
        /** The operation took effect. */
        YES,
        /** The operation may or may not have taken effect; this can no longer be determined. */
        UNKNOWN
    }

    private final Happened happened;
    private final boolean retrySafe;

    GridException(String message, @Nullable Throwable cause, Happened happened, boolean retrySafe) {
        super(message, cause);
        this.happened = happened;
        this.retrySafe = retrySafe;
    }

    /**
     * Returns whether the failed operation took effect.
     *
     * @return the outcome of the operation, never null
     */
    public Happened happened() {
        return happened;
    }

    /**
     * Returns whether the same call can be repeated without the risk of doing the work twice. This does not mean that a
     * retry will succeed.
     *
     * @return true if a retry is safe
     */
    public boolean isRetrySafe() {
        return retrySafe;
    }
}
