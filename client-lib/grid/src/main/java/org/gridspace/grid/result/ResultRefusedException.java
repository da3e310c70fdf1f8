package org.gridspace.grid.result;

import org.gridspace.failure.TaskFailed;

/**
 * Signals that a result was refused because its worker is not trusted. The same result would be read if it came from a
 * trusted worker, so running the task again on a trusted worker is useful.
 */
public final class ResultRefusedException extends UnreadableResultException {
    private static final long serialVersionUID = 1L;

    ResultRefusedException(String why, Throwable cause) {
        super(why, cause);
    }

    /** Returns a failure whose cause is this exception, by which the job recognizes a refusal. */
    @Override
    TaskFailed toFailure() {
        return new TaskFailed("the task's result " + getMessage(), this);
    }
}
