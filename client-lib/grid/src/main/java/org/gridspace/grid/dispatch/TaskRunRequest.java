package org.gridspace.grid.dispatch;

import java.util.List;
import java.util.stream.Stream;

/**
 * A request to run a task once. Immutable.
 *
 * @param retry the number of retries so far
 * @param failedAt the ID of the worker on which the task has last failed, or empty
 * @param isRerun whether the task must run on a trusted worker because an untrusted worker's result was refused
 * @param queues the queues that {@link RetryQueues} has chosen for the task, with the most recent one last
 */
record TaskRunRequest(DispatchedTask task, int retry, String failedAt, boolean isRerun, List<String> queues) {
    /** Creates the order for a task that has not run yet. */
    TaskRunRequest(DispatchedTask task) {
        this(task, 0, task.failedAt(), false, List.of());
    }

    TaskRunRequest sentTo(String queue) {
        List<String> all = Stream.concat(queues.stream().filter(other -> !other.equals(queue)), Stream.of(queue))
                .toList();
        return new TaskRunRequest(task, retry, failedAt, isRerun, all);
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
