package org.gridspace.client;

import java.rmi.RemoteException;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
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

    /** The want of a right that is behind a failure, unless it's a task's; null if there is none. */
    public static @Nullable PolicyDenied denialOf(Throwable failure) {
        for (Throwable e = failure; e != null; e = e.getCause()) {
            if (e instanceof RequestRefused refused && refused.denial != null) {
                return refused.denial;
            } else if (e instanceof PolicyDenied denied) {
                return denied;
            } else if (e instanceof TaskFailed) {
                return null;
            }
        }
        return null;
    }
}
