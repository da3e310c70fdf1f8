package org.gridspace.task;

/**
 * A subtask could not be run to its end, for a reason that is no exception of its own, such as a limit of its worker's policy; or what it threw
 * can't travel, and this says it in words.
 */
public final class SubtaskFailed extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Says what happened. */
    public SubtaskFailed(String message) {
        super(message);
    }
}
