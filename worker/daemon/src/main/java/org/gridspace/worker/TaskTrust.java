package org.gridspace.worker;

import net.jini.core.entry.Entry;
import org.gridspace.job.JobKey;
import org.gridspace.worker.protocol.JobProtocol;
import org.jspecify.annotations.Nullable;

/**
 * Records whether the job of one task trusts this worker, and whether the job belongs to this worker's owner.
 * Immutable.
 *
 * @param key the job's key if the job trusts this worker and the task is authentic; otherwise null
 * @param isOwn whether, in addition, the job belongs to this worker's owner
 */
record TaskTrust(@Nullable JobKey key, boolean isOwn) {
    static final TaskTrust NONE = new TaskTrust(null, false);

    /** Determines the trust in a leased entry. {@code key} is null if the job does not trust this worker. */
    static TaskTrust of(Entry leased, JobProtocol job, @Nullable JobKey key) {
        return key != null && job.isAuthentic(leased, key) ? new TaskTrust(key, job.isOwn()) : NONE;
    }
}
