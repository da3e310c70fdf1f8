package org.gridspace.client;

import java.rmi.RemoteException;
import org.gridspace.annotation.PublicApi;
import org.gridspace.common.StackTraces;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a space refuses a request because it exceeds a limit, lacks a permission or is malformed. The request had
 * no effect. Retrying is safe, but fails in the same way as long as the cause remains.
 */
@PublicApi
public final class RequestRefused extends RemoteException {
    private static final long serialVersionUID = 1L;

    private final transient @Nullable PolicyDenied denial;
    private final transient boolean isInvalid;

    /** Creates an exception with a message that says what was refused and why. */
    public RequestRefused(String message) {
        this(message, false);
    }

    /** @param isInvalid whether the request itself is at fault, so that no change in the space would make it succeed */
    RequestRefused(String message, boolean isInvalid) {
        super(message);
        this.denial = null;
        this.isInvalid = isInvalid;
    }

    /** Creates an exception for a missing permission. */
    RequestRefused(PolicyDenied denial) {
        super(denial.getMessage());
        this.denial = denial;
        this.isInvalid = false;
    }

    /** Returns whether a failure is the refusal of a request that can never succeed. */
    static boolean isInvalid(Throwable failure) {
        return StackTraces.causes(failure).stream()
                .anyMatch(e -> e instanceof RequestRefused refused && refused.isInvalid);
    }

    /**
     * Returns the permission denial in a failure's chain of causes, or null if there is none. A denial that a task
     * itself threw is ignored.
     */
    public static @Nullable PolicyDenied denialOf(Throwable failure) {
        for (Throwable e : StackTraces.causes(failure)) {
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
