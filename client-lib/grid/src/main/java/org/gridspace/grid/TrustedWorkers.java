package org.gridspace.grid;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.PendingMatch;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobKeyExchange;
import org.gridspace.job.JobKeyRequestEntry;
import org.gridspace.job.JobTrust;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/**
 * Decides which workers a job trusts, and gives them the job's key. These are the workers of the program's owner and of
 * the owners that the job names. Thread-safe.
 */
final class TrustedWorkers {
    private static final System.Logger LOG = System.getLogger(TrustedWorkers.class.getName());
    private static final int PENDING_TAKES = 4;
    private static final long RETRY_MILLIS = 1_000;

    private final SpaceClient client;
    private final UUID job;
    private final JobTrust options;
    private final @Nullable MemberCredentials credentials;
    private final Owner owner;
    private final @Nullable JobKey key;
    private final boolean isInProcess;
    private final Executor threads;

    private final Set<PendingMatch<?>> pendingTakes = new HashSet<>(); // guarded by this, as is the next field
    private boolean isStopped;

    /** @throws IllegalArgumentException if the options cannot be honored, because workers cannot prove who they are */
    TrustedWorkers(JobMaster.GridContext grid, UUID job, JobTrust options) {
        this.client = grid.client();
        this.job = job;
        this.options = options;
        this.credentials = client.credentials();
        this.owner = Owner.of(credentials, grid.ownerId());
        this.key = JobKey.derive(job, credentials, grid.secret());
        this.isInProcess = grid.workerMonitor() == null;
        this.threads = grid.callbacks();
        if (credentials == null && !options.owners().isEmpty() && grid.shippingMode() == ProgramTravel.STORED) {
            throw new IllegalArgumentException("the job trusts the owners " + options.owners()
                    + ", but owners can prove who they are only in a secured grid; see `gridspace keys init`");
        } else if (key == null && isRequired()) {
            throw new IllegalArgumentException("the job is for trusted workers only, but no worker can be trusted"
                    + " because the secret of this user, " + OwnerSecret.localFile() + ", cannot be loaded");
        }
    }

    /** Returns the job's key, or null if this process has no secret from which to derive one. */
    @Nullable
    JobKey key() {
        return key;
    }

    Owner owner() {
        return owner;
    }

    /** Returns whether the job's tasks run in this process. */
    boolean areInProcess() {
        return isInProcess;
    }

    /** Returns whether only trusted workers may run the job's tasks. */
    boolean isRequired() {
        return options.trustedWorkersOnly() && !isInProcess;
    }

    /** Returns whether the job trusts the workers of an owner. */
    boolean includes(Owner other) {
        return key != null && includes(other.key());
    }

    private boolean includes(String ownerKey) {
        return owner.key().equals(ownerKey)
                || credentials != null && options.owners().contains(ownerKey);
    }

    /** Returns whether a result provably comes from a trusted worker. */
    boolean haveProduced(TaskResultEntry result) {
        return isInProcess || key != null && key.verifies(result);
    }

    /** Starts answering the requests of trusted workers that cannot derive the job's key. */
    void start() {
        if (credentials != null && key != null && !isInProcess) {
            for (int i = 0; i < PENDING_TAKES; i++) {
                takeRequest(credentials, key);
            }
        }
    }

    private void takeRequest(MemberCredentials master, JobKey jobKey) {
        PendingMatch<JobKeyRequestEntry> take;
        synchronized (this) {
            if (isStopped) {
                return;
            }
            take = client.take(JobKeyRequestEntry.template(job), Long.MAX_VALUE);
            pendingTakes.removeIf(earlier -> earlier.future().isDone());
            pendingTakes.add(take);
        }
        take.future()
                .whenCompleteAsync(
                        (found, failure) -> {
                            if (failure == null) {
                                found.ifPresent(request -> reply(request, master, jobKey));
                                takeRequest(master, jobKey);
                            } else if (UnusableEntryDetector.caused(failure)) {
                                takeRequest(master, jobKey);
                            } else if (!client.isClosed()) {
                                LOG.log(
                                        System.Logger.Level.DEBUG,
                                        "Cannot fetch the workers' requests for a job's encryption key from the space",
                                        failure);
                                CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS, threads)
                                        .execute(() -> takeRequest(master, jobKey));
                            }
                        },
                        threads);
    }

    private void reply(JobKeyRequestEntry request, MemberCredentials master, JobKey jobKey) {
        client.write(JobKeyExchange.reply(request, jobKey, master, this::includes), JobKeyRequestEntry.LEASE_MILLIS);
    }

    /** Stops answering requests. Called when the job has finished. */
    void stop() {
        List<PendingMatch<?>> takes;
        synchronized (this) {
            isStopped = true;
            takes = List.copyOf(pendingTakes);
        }
        takes.forEach(PendingMatch::withdraw);
    }
}
