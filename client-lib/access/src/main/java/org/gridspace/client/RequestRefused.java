package org.gridspace.client;

import java.rmi.RemoteException;
import org.gridspace.failure.PolicyDenied;
import org.jspecify.annotations.Nullable;

/**
 * The space refused a request because of one of its limits, for want of a right, or because it found it malformed. It did not happen; a retry is
 * safe and meets the same limit.
 */
public final class RequestRefused extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable PolicyDenied denial;

    /** Says what was refused and why. */
    public RequestRefused(String message) {
        super(message);
        denial = null;
    }

    /** For want of a right. */
    RequestRefused(PolicyDenied denial) {
        super(denial.getMessage());
        this.denial = denial;
    }

    /** The want of a right that is behind a failure; null if it has another cause. */
    public static @Nullable PolicyDenied denialOf(Throwable failure) {
        return failure instanceof RequestRefused refused ? refused.denial : null;
    }
}
