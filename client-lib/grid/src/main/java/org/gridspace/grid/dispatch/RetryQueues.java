package org.gridspace.grid.dispatch;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.gridspace.job.Owner;
import org.gridspace.job.TaskQueues;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an untrusted owner from using up a task's retries. Such an owner's worker need not honor the field
 * {@code avoids}, so a retry goes to a queue that it cannot lease from. The methods may block. Thread-safe.
 */
final class RetryQueues {
    private final DispatchContext context;

    RetryQueues(DispatchContext context) {
        this.context = context;
    }

    /** Returns the queue of the trusted workers or of another owner, or null if the retry needs no such queue or none is served. */
    @Nullable
    String choose(TaskRunRequest retry) {
        if (!context.isStandingGrid()) {
            return null;
        }
        Owner failed = context.ownerOf(retry.failedAt());
        boolean isTrusted = context.trusts(failed);
        if (isTrusted && context.owners(retry.task(), any -> true).stream().allMatch(context::trusts)) {
            return null; // no untrusted worker can have failed a subtask
        } else if (context.hasWorker(retry.task(), true, retry.failedAt())) {
            return context.trustedQueue();
        } else if (isTrusted || !context.isSecured()) {
            return null;
        }
        List<Owner> others = new ArrayList<>(context.owners(
                retry.task(), owner -> !context.trusts(owner) && !owner.key().equals(failed.key())));
        Collections.shuffle(others);
        // A worker can conceal its owner with a new ID, so the owners take turns.
        return others.stream()
                .map(RetryQueues::queueOf)
                .min(Comparator.comparingInt(retry.queues()::indexOf))
                .orElse(null);
    }

    /** Returns whether a worker could still take a retry from the queue that was chosen for it. */
    boolean isServed(TaskRunRequest retry, String queue) {
        return queue.startsWith(TaskQueues.ofUntrustedOwner(""))
                ? !context.owners(retry.task(), owner -> queueOf(owner).equals(queue))
                        .isEmpty()
                : context.hasWorker(retry.task(), !queue.equals(TaskQueues.OPEN), retry.failedAt());
    }

    private static String queueOf(Owner owner) {
        return TaskQueues.ofUntrustedOwner(owner.key());
    }
}
