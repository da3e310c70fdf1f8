package org.gridspace.grid.state;

import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobTrust;
import org.gridspace.job.JobTrust.Admission;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Decides which workers a job trusts. These are the workers of the program's owner and of the owners that the job
 * names. Thread-safe.
 */
public final class TrustedWorkers {
    private final JobTrust options;
    private final @Nullable MemberCredentials credentials;
    private final Owner owner;
    private final @Nullable JobKey key;
    private final boolean isInProcess;
    private final boolean isOwnGrid;

    /** Whether only trusted workers may run the tasks. Null until the answer is first needed, after which it cannot change. */
    private final AtomicReference<@Nullable Boolean> isRequired = new AtomicReference<>();

    /** @throws IllegalArgumentException if the options cannot be honored, because workers cannot prove who they are */
    public TrustedWorkers(GridContext grid, UUID job, JobTrust options) {
        this.options = options;
        this.credentials = grid.client().credentials();
        this.owner = Owner.of(credentials, grid.ownerId());
        this.key = JobKey.derive(job, credentials, grid.secret());
        this.isInProcess = grid.workerMonitor() == null;
        this.isOwnGrid = grid.placement().hasOwnWorkers() && key != null;
        if (credentials == null && !options.owners().isEmpty() && grid.placement() == WorkerPlacement.STANDING) {
            throw new IllegalArgumentException("the job trusts the owners " + options.owners()
                    + ", but owners can prove who they are only in a secured grid; see `gridspace keys init`");
        }
        if (isInProcess || options.admission() == Admission.ANY) {
            isRequired.set(false);
        } else if (options.admission() == Admission.TRUSTED) {
            isRequired.set(true);
        } else if (credentials == null || Boolean.getBoolean(JobTrust.ANY_WORKER_PROPERTY)) {
            isRequired.set(false);
        }
        if (!Boolean.FALSE.equals(isRequired.get())) {
            requireKey("the job is for trusted workers only");
        }
    }

    /**
     * Admits untrusted workers for a consumer that accepts their results, unless the job's options exclude them.
     *
     * @throws IllegalStateException if the job has already begun as one for trusted workers
     */
    public void admitUntrusted() {
        isRequired.compareAndSet(null, false);
        if (isRequired() && options.admission() == Admission.UNSTATED) {
            throw new IllegalStateException(
                    "the consumer accepts results from untrusted workers, but its executor has already"
                            + " been used for trusted workers only; give the consumer its own executor, or set the job option anyWorker()");
        }
    }

    /** Throws {@code IllegalArgumentException} if no worker can be trusted. {@code need} starts its message. */
    public void requireKey(String need) {
        if (key == null) {
            throw new IllegalArgumentException(need + ", but no worker can be trusted"
                    + " because the secret of this user, " + OwnerSecret.localFile()
                    + ", cannot be loaded; make sure that this user, and no other, can read and write that file");
        }
    }

    /** Returns the job's key, or null if this process has no secret from which to derive one. */
    public @Nullable JobKey key() {
        return key;
    }

    public Owner owner() {
        return owner;
    }

    /** Returns whether the job's tasks run in this process. */
    public boolean areInProcess() {
        return isInProcess;
    }

    /** Returns whether only trusted workers may run the job's tasks. */
    public boolean isRequired() {
        Boolean decided = isRequired.get();
        return decided == null ? !Boolean.FALSE.equals(isRequired.compareAndExchange(null, true)) : decided;
    }

    /** Returns whether input folders may include secrets. Other members can read inputs, so the default is not enough. */
    public boolean receiveSecretFiles() {
        return options.admission() == Admission.TRUSTED || isOwnGrid;
    }

    /** Returns whether every result needs a proof, as it also does in a grid that the program has started for itself. */
    public boolean needsProof() {
        return isRequired() || isOwnGrid;
    }

    /** Returns whether the job trusts the workers of an owner. */
    public boolean includes(Owner other) {
        return key != null && includes(other.key());
    }

    public boolean includes(String ownerKey) {
        return owner.key().equals(ownerKey)
                || credentials != null && options.owners().contains(ownerKey);
    }

    /** Returns whether a result provably comes from a trusted worker. */
    public boolean haveProduced(TaskResultEntry result) {
        return isInProcess || key != null && key.verifies(result);
    }
}
