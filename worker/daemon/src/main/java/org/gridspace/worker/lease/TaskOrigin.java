package org.gridspace.worker.lease;

import net.jini.core.entry.Entry;
import org.gridspace.job.JobKey;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.task.SubtaskResultEntry;
import org.gridspace.worker.job.JobDescriptor;
import org.gridspace.worker.job.TaskTrust;
import org.gridspace.worker.result.ResultEntryFactory;
import org.jspecify.annotations.Nullable;

/**
 * The job of a leased task and the trust between the task and this worker, which decide where the task's subtasks and
 * results go. Set by the slot. Thread-safe.
 */
final class TaskOrigin {
    private volatile @Nullable JobDescriptor job;
    private volatile TaskTrust trust = TaskTrust.NONE;

    void set(QueuedTaskEntry entry, JobDescriptor of, @Nullable JobKey key) {
        job = of;
        boolean isAuthentic = key != null && key.verifies(entry);
        trust = isAuthentic ? new TaskTrust(key, of.isOwn()) : TaskTrust.NONE;
    }

    boolean isKnown() {
        return job != null;
    }

    TaskTrust trust() {
        return trust;
    }

    boolean hasQuorum() {
        JobDescriptor descriptor = job;
        return descriptor != null && descriptor.hasQuorum();
    }

    String subtaskQueue(QueuedTaskEntry entry) {
        JobDescriptor descriptor = job;
        JobKey key = trust.key();
        String own = descriptor == null || key != null ? null : descriptor.untrustedSubtaskQueue();
        if (own != null) {
            return own;
        } else if (descriptor == null || descriptor.needs() == null) {
            return String.valueOf(entry.queue);
        }
        return key != null && descriptor.isForTrustedWorkersOnly() ? key.trustedQueue() : TaskQueues.OFFERED;
    }

    /** Converts a result to the entry type that its recipient is waiting for. */
    Entry toResultEntry(QueuedTaskEntry entry, TaskResultEntry result) {
        Long subtask = entry.subtask;
        Integer root = entry.root;
        if (subtask == null || root == null || result.job == null) {
            JobDescriptor descriptor = job;
            return descriptor == null ? result : descriptor.proven(result, entry, trust.key());
        }
        return ResultEntryFactory.ofSubtask(
                SubtaskResultEntry.template(result.job, root, subtask), subtask, result, trust.key());
    }
}
