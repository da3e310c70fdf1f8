package org.gridspace.failure;

import org.jspecify.annotations.Nullable;

/**
 * A lock isn't held any more by who believes to hold it: the session that held it has ended, because it was silent or cut off for longer than its
 * lease, or the token that was shown is one of an earlier hold. Nothing happened, except that a signal may have been given that was on its way when the
 * session ended. Somebody else may hold the lock by now. To go on, take the lock anew and look at what it protects.
 */
public final class LeaseExpired extends IllegalMonitorStateException {
    private static final long serialVersionUID = 1L;

    /** Says which lock. */
    public LeaseExpired(String message) {
        super(message);
    }

    /** Says which lock, and how that was found out. */
    public LeaseExpired(String message, @Nullable Throwable cause) {
        super(message);
        initCause(cause);
    }
}
