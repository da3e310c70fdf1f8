package org.gridspace.worker.sandbox;

import org.gridspace.policy.Resource;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a sandbox process exited or was killed. Immutable.
 *
 * @param reason a description, worded to follow "the sandbox process"
 * @param limit the limit that the process exceeded, if any
 * @param measured true if the worker observed the cause itself, false if the process reported it
 * @param trace the stack trace in the job's code, if the process reported one
 */
record ExitReason(
        String reason,
        @Nullable Resource limit,
        boolean measured,
        @Nullable String trace) {
    static final ExitReason CLOSED = new ExitReason("was closed");
    static final ExitReason INTERRUPTED = new ExitReason("was killed because its caller was interrupted");

    /** Creates a reason that is unrelated to a limit. */
    ExitReason(String reason) {
        this(reason, null, true, null);
    }

    /** Creates a reason for a limit that the worker observed. The limit's name is prepended to the description. */
    static ExitReason measured(Resource limit, String reason) {
        return new ExitReason("exceeded the limit " + limit.label() + ": " + reason, limit, true, null);
    }

    /** Creates a reason for a limit that the sandbox process or its JVM reported. */
    static ExitReason reported(Resource limit, String reason, @Nullable String trace) {
        return new ExitReason("exceeded the limit " + limit.label() + ": " + reason, limit, false, trace);
    }
}
