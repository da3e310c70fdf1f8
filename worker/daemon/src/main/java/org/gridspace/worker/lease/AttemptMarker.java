package org.gridspace.worker.lease;

import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.task.TaskAttempt;
import org.gridspace.worker.job.ActiveJob;
import org.jspecify.annotations.Nullable;

/**
 * The {@link TaskAttempt} entry that shows that a task is running on this worker. It is removed on commit, so it remains
 * only after an attempt that did not finish. Thread-safe.
 */
final class AttemptMarker {
    private volatile @Nullable CompletableFuture<SpaceLease> lease;

    /** Writes the entry, unless an earlier write is pending or has succeeded. Called only by the heartbeat. */
    void write(SpaceClient client, ActiveJob job, int task, String worker) {
        CompletableFuture<SpaceLease> earlier = lease;
        if (earlier == null || earlier.isCompletedExceptionally()) {
            TaskAttempt attempt = TaskAttempt.template(job.id(), task);
            attempt.worker = worker;
            lease = client.write(attempt, job.resultLeaseMillis());
        }
    }

    /** Returns whether {@link #write} has been called. */
    boolean wasRequested() {
        return lease != null;
    }

    void remove() {
        CompletableFuture<SpaceLease> written = lease;
        if (written != null) {
            written.thenAccept(SpaceLease::cancelAsync);
        }
    }
}
