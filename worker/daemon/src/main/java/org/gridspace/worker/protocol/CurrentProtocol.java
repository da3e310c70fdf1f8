package org.gridspace.worker.protocol;

import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.JobKey;
import org.gridspace.job.JobKeyEntry;
import org.gridspace.job.JobKeyExchange;
import org.gridspace.job.JobKeyRequestEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.keys.MemberCredentials;
import org.jspecify.annotations.Nullable;

/** Communicates with a master of the current release. */
public final class CurrentProtocol implements JobProtocol {
    private final SpaceClient client;
    private final UUID job;
    private final JobSpecEntry spec;
    private final @Nullable MemberCredentials credentials;

    /** The job's key if the master runs as the same member or user as this worker. */
    private final @Nullable JobKey derivedKey;

    private volatile @Nullable Owner owner;
    private @Nullable CompletableFuture<Optional<JobKey>> key; // guarded by this

    /** @param secret the secret of this worker's user, or null if there is none */
    public CurrentProtocol(SpaceClient client, UUID job, JobSpecEntry spec, @Nullable OwnerSecret secret) {
        this.client = client;
        this.job = job;
        this.spec = spec;
        this.credentials = client.credentials();
        JobKey derived = JobKey.derive(job, credentials, secret);
        this.derivedKey = derived != null && derived.id().equals(spec.keyId) ? derived : null;
    }

    @Override
    public JobSpecEntry spec() {
        return spec;
    }

    @Override
    public Owner owner() {
        Owner known = owner;
        if (known == null) {
            String id = String.valueOf(spec.owner);
            known = credentials != null && derivedKey != null
                    ? Owner.of(credentials, id)
                    : Owner.behind(
                            credentials,
                            spec.statement(),
                            spec.attestation,
                            new Owner(id, Objects.requireNonNullElse(spec.user, "somebody")));
            owner = known;
        }
        return known;
    }

    @Override
    public boolean isOwn() {
        return derivedKey != null || credentials != null && owner().equals(Owner.of(credentials, ""));
    }

    @Override
    public boolean trustsThisWorker() {
        return isOwn()
                || credentials != null && spec.trusts(credentials.member().owner());
    }

    @Override
    public synchronized CompletableFuture<Optional<JobKey>> key() {
        CompletableFuture<Optional<JobKey>> known = key;
        if (known == null || known.isCompletedExceptionally()) {
            known = derivedKey == null && credentials != null && trustsThisWorker()
                    ? request(new JobKeyExchange(job, credentials))
                    : CompletableFuture.completedFuture(Optional.ofNullable(derivedKey));
            key = known;
        }
        return known;
    }

    private CompletableFuture<Optional<JobKey>> request(JobKeyExchange exchange) {
        JobKeyRequestEntry request = exchange.request();
        return client.write(request, JobKeyRequestEntry.LEASE_MILLIS)
                .thenCompose(written -> client.read(JobKeyEntry.replyTo(request), JobKeyRequestEntry.LEASE_MILLIS)
                        .future())
                .thenApply(reply -> exchange.keyIn(
                        reply.orElseThrow(() -> new CompletionException(
                                new TimeoutException("the master of job " + job + " has not sent the job's key"))),
                        String.valueOf(spec.keyId)));
    }

    @Override
    public ResultEntry toEntry(TaskResultEntry result, QueuedTaskEntry task, @Nullable JobKey proving) {
        result.proof = proving == null ? null : proving.proof(result);
        if (spec.quorum != null && spec.quorum > 1) {
            result.attestation = Owner.attest(credentials, result.statement(task));
        }
        return result;
    }
}
