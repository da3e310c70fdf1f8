package org.gridspace.task;

import org.gridspace.annotation.PublicApi;

/**
 * Signals that a subtask could not be run to completion, for example because it exceeded a limit of its worker's
 * policy. Also used in place of an exception that the subtask threw but that cannot be serialized; the message then
 * describes that exception.
 */
@PublicApi
public final class SubtaskFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with the given detail message. */
    public SubtaskFailed(String message) {
        super(message);
    }
}
