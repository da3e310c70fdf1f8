package org.gridspace.worker;

import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.OwnerSecret;
import org.gridspace.worker.legacy.LegacyProtocol;
import org.gridspace.worker.protocol.CurrentProtocol;
import org.gridspace.worker.protocol.JobProtocol;
import org.jspecify.annotations.Nullable;

/** A worker's description of a job: its ID, its requirements and the protocol that its master uses. Thread-safe. */
final class JobDescriptor {
    private final UUID id;
    private final JobProtocol protocol;
    private final @Nullable JobNeeds needs;

    JobDescriptor(UUID id, JobProtocol protocol) {
        this.id = id;
        this.protocol = protocol;
        this.needs = protocol.spec().needs().orElse(null);
    }

    /** Describes the job with the given entry. The future fails if this worker may not read all that it needs. */
    static CompletableFuture<JobDescriptor> of(
            SpaceClient client, UUID id, JobEntry entry, @Nullable OwnerSecret secret) {
        return entry instanceof JobSpecEntry spec
                ? CompletableFuture.completedFuture(
                        new JobDescriptor(id, new CurrentProtocol(client, id, spec, secret)))
                : LegacyProtocol.open(client, id, entry, secret).thenApply(protocol -> new JobDescriptor(id, protocol));
    }

    UUID id() {
        return id;
    }

    JobProtocol protocol() {
        return protocol;
    }

    JobSpecEntry spec() {
        return protocol.spec();
    }

    /** Returns the job's requirements, or null unless its master assigns tasks to specific workers. */
    @Nullable
    JobNeeds needs() {
        return needs;
    }

    boolean hasQuorum() {
        return needs != null && needs.quorum() > 1;
    }

    boolean isForTrustedWorkersOnly() {
        return Boolean.TRUE.equals(spec().trustedWorkersOnly);
    }

    int priority() {
        return Objects.requireNonNullElse(spec().priority, 0);
    }

    /** Returns the job's owner. The first call may verify a signature. */
    Owner owner() {
        return protocol.owner();
    }
}
