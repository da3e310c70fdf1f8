package org.gridspace.grid.dispatch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.job.Owner;

/**
 * A request to run a task once. Immutable.
 *
 * @param retry the number of retries so far
 * @param failedAt the ID of the worker on which the task has last failed or has continued too often, or empty
 * @param isRerun whether the task must run on a trusted worker because an untrusted worker's result was refused
 * @param queues the queues that {@link RetryQueues} has chosen for the task, with the most recent one last
 * @param continuations the number of times that the task has continued after a time limit, by the key of the worker's owner
 */
record TaskRunRequest(
        DispatchedTask task,
        int retry,
        String failedAt,
        boolean isRerun,
        List<String> queues,
        Map<String, Integer> continuations) {
    /** Creates the order for a task that has not run yet. */
    TaskRunRequest(DispatchedTask task) {
        this(task, 0, task.failedAt(), false, List.of(), Map.of());
    }

    TaskRunRequest sentTo(String queue) {
        List<String> all = Stream.concat(queues.stream().filter(other -> !other.equals(queue)), Stream.of(queue))
                .toList();
        return new TaskRunRequest(task, retry, failedAt, isRerun, all, continuations);
    }

    TaskRunRequest retryAvoiding(String worker) {
        return new TaskRunRequest(task, retry + 1, worker, isRerun, queues, continuations);
    }

    TaskRunRequest rerun() {
        return new TaskRunRequest(task, retry, "", true, queues, continuations);
    }

    /** Counts a continuation after a time limit of an owner's worker. */
    TaskRunRequest continuedBy(Owner owner) {
        var counts = new HashMap<>(continuations);
        counts.merge(owner.key(), 1, Integer::sum);
        return new TaskRunRequest(task, retry, failedAt, isRerun, queues, counts);
    }

    int continuationsBy(Owner owner) {
        return continuations.getOrDefault(owner.key(), 0);
    }

    TaskRunRequest avoiding(String worker) {
        return new TaskRunRequest(task, retry, worker, isRerun, queues, continuations);
    }

    int number() {
        return task.number();
    }

    boolean needsTrustedWorker() {
        return isRerun || task.needsTrustedWorker();
    }

    boolean isFirst() {
        return !hasFailed() && !isRerun && continuations.isEmpty();
    }

    boolean hasFailed() {
        return retry > 0 || !failedAt.isEmpty();
    }
}
