package org.gridspace.grid.state;

/**
 * The settings with which the task of a consumer's handler is sent. Such a task is neither retried nor cached, because the space
 * counts the attempts of its entry.
 */
public record HandlerAttempt(boolean needsTrustedWorker, boolean mayBatch) {}
