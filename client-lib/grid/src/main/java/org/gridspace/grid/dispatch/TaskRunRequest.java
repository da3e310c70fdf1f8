package org.gridspace.grid.dispatch;

/**
 * A request to run a task once. Immutable.
 *
 * @param retry the number of retries so far
 * @param failedAt the ID of the worker on which the task has last failed, or empty
 * @param isRerun whether the task must run on a trusted worker because an untrusted worker's result was refused
 */
record TaskRunRequest(DispatchedTask task, int retry, String failedAt, boolean isRerun) {
    /** Creates the order for a task that has not run yet. */
    TaskRunRequest(DispatchedTask task) {
        this(task, 0, task.failedAt(), false);
    }

    int number() {
        return task.number();
    }

    boolean needsTrustedWorker() {
        return isRerun || task.needsTrustedWorker();
    }

    boolean isFirst() {
        return retry == 0 && !isRerun && failedAt.isEmpty();
    }
}
