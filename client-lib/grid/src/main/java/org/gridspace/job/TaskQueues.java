package org.gridspace.job;

import java.util.Map;
import org.gridspace.annotation.Internal;
import org.gridspace.wire.WireLimits;

/**
 * Defines the names of task queues, for the field {@link QueuedTaskEntry#queue}. A secured space lets a worker lease a
 * task only with a template that names the task's queue, so a queue with a secret name admits only the workers that
 * know the name. There are two kinds of such queues: {@link JobKey#trustedQueue} and {@link WorkerOfferEntry#queue}.
 */
@Internal
public final class TaskQueues {
    /** The queue from which any worker may pull tasks. */
    public static final String OPEN = "open";

    /** The queue for the subtasks of assigned tasks, which the workers that have made an offer to the job serve. */
    public static final String OFFERED = "offered";

    /** The worker registration attribute that tells which release's tasks the worker runs. */
    public static final String ATTRIBUTE = "task-protocol";

    /** The value of {@link #ATTRIBUTE}. */
    public static final String VERSION = String.valueOf(WireLimits.OLDEST_VERSION_FOR_JOBS);

    private TaskQueues() {}

    /** Returns whether the worker with the given registration attributes runs the tasks of this release. */
    public static boolean isCurrent(Map<String, String> worker) {
        return VERSION.equals(worker.get(ATTRIBUTE));
    }

    /**
     * Returns the queue for the subtasks that workers of an untrusted owner submit in a secured grid. Only that owner's
     * workers serve it, because such a subtask may be any code, and must not get what another worker's policy grants.
     * A master also uses the queue to keep a retry from all other owners.
     */
    public static String ofUntrustedOwner(String owner) {
        return "subtasks of ".concat(owner);
    }
}
