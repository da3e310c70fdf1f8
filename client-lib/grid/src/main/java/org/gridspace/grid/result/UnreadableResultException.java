package org.gridspace.grid.result;

import org.gridspace.common.Texts;
import org.gridspace.failure.TaskFailed;

/**
 * Signals that the bytes of a result cannot be deserialized. The message is worded to follow the phrase "the task's
 * result".
 */
public class UnreadableResultException extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int MAX_MESSAGE = 16_384;

    UnreadableResultException(String why, Throwable cause) {
        super(Texts.cleanedLines(why, MAX_MESSAGE), RemoteTrace.unlessHarmless(cause));
    }

    /** Returns the exception with which the task's future fails. */
    TaskFailed toFailure() {
        return new TaskFailed("the task's result " + getMessage(), getCause());
    }
}
