package org.gridspace.worker.job;

import org.gridspace.job.JobKey;
import org.jspecify.annotations.Nullable;

/**
 * Records whether the job of one task trusts this worker, and whether the job belongs to this worker's owner.
 * Immutable.
 *
 * @param key the job's key if the job trusts this worker and the task is authentic; otherwise null
 * @param isOwn whether, in addition, the job belongs to this worker's owner
 */
public record TaskTrust(@Nullable JobKey key, boolean isOwn) {
    public static final TaskTrust NONE = new TaskTrust(null, false);
}
