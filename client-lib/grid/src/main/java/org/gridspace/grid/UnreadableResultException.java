package org.gridspace.grid;

import org.gridspace.failure.TaskFailed;

/**
 * Signals that the bytes of a result cannot be deserialized. The message is worded to follow the phrase "the task's
 * result".
 */
class UnreadableResultException extends Exception {
    private static final long serialVersionUID = 1L;

    UnreadableResultException(String why, Throwable cause) {
        super(why, cause);
    }

    /** Returns the exception with which the task's future fails. */
    TaskFailed toFailure() {
        return new TaskFailed("the task's result " + getMessage(), getCause());
    }
}
