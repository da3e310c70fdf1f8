package org.gridspace.server.demand;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.discovery.WorkerNeeds;
import org.gridspace.discovery.WorkerNeeds.Purpose;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.engine.EntryClassView.Row;
import org.jspecify.annotations.Nullable;

/** The requirements that hold for all tasks of a job. They come from the entry that only its master writes. Immutable. */
final class JobProfile {
    /** A demand omits further labels or trusted owners, and thus admits more workers. */
    private static final int MAX_NAMES = 8;

    private final Owner owner;
    private final String user;
    private final String sandbox;
    private final Set<String> trusted;
    private final boolean isForTrustedWorkersOnly;
    private final @Nullable JobNeeds offered;

    /** Reads a job's entry, and verifies its signature if there are credentials. */
    JobProfile(JobCensus.Job job, @Nullable MemberCredentials credentials) {
        JobSpecEntry spec = decode(job.entry());
        var claimed = new Owner(String.valueOf(spec.owner), Objects.requireNonNullElse(spec.user, "somebody"));
        owner = Owner.behind(credentials, spec.statement(), spec.attestation, claimed);
        user = spec.owner == null ? "" : claimed.key();
        sandbox = SandboxDemand.of(String.valueOf(spec.sandbox))
                .map(SandboxDemand::toString)
                .orElse("");
        trusted = trustedOwners(owner, Objects.requireNonNullElse(spec.trustedOwners, ""));
        isForTrustedWorkersOnly = FieldValues.isTrue(job.entry(), "trustedWorkersOnly");
        offered = spec.needs().orElse(spec.wantsOffersForResidents() ? JobNeeds.NONE : null);
    }

    private static JobSpecEntry decode(Row entry) {
        var spec = new JobSpecEntry();
        spec.job = id(FieldValues.text(entry, "job"));
        spec.owner = FieldValues.text(entry, "owner");
        spec.sandbox = FieldValues.text(entry, "sandbox");
        spec.user = FieldValues.text(entry, "user");
        spec.keyId = FieldValues.text(entry, "keyId");
        spec.attestation = FieldValues.bytes(entry, "attestation");
        spec.trustedOwners = FieldValues.text(entry, "trustedOwners");
        spec.labels = FieldValues.text(entry, "labels");
        spec.memoryBytes = FieldValues.number(entry, "memoryBytes", Long.MAX_VALUE);
        spec.slots = (int) FieldValues.number(entry, "slots", Short.MAX_VALUE);
        spec.quorum = (int) FieldValues.number(entry, "quorum", Short.MAX_VALUE);
        return spec;
    }

    private static @Nullable UUID id(@Nullable String text) {
        try {
            return text == null ? null : UUID.fromString(text);
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    private static Set<String> trustedOwners(Owner owner, String others) {
        Set<String> keys = Stream.concat(Stream.of(owner.key()), Stream.of(others.split(",")))
                .filter(name -> !name.isEmpty())
                .map(JobProfile::word)
                .collect(Collectors.toSet());
        return owner.equals(Owner.UNPROVEN) || keys.size() > MAX_NAMES ? Set.of() : keys;
    }

    /** Returns a text in the form that the key of an owner has. */
    static String word(String text) {
        return new Owner(text, text).key();
    }

    /** Returns whether the master keeps the tasks until it assigns them to workers that have made offers. */
    boolean needsOffers() {
        return offered != null;
    }

    /** Returns the needs that all tasks of the job have. */
    WorkerNeeds needs() {
        return needs(0, false);
    }

    /** Returns the needs of a task with the given Java version, which may be in the queue for trusted workers. */
    WorkerNeeds needs(int java, boolean mustBeTrusted) {
        JobNeeds more = Objects.requireNonNullElse(offered, JobNeeds.NONE);
        List<String> labels = more.labels().stream().limit(MAX_NAMES).toList();
        return new WorkerNeeds(
                Purpose.TASKS,
                owner.key(),
                owner.name(),
                user,
                mustBeTrusted || isForTrustedWorkersOnly ? trusted : Set.of(),
                java > QueuedTaskEntry.OLDEST_JAVA ? java : 0,
                sandbox,
                Set.copyOf(labels),
                more.memoryBytes(),
                more.slots(),
                more.quorum());
    }
}
