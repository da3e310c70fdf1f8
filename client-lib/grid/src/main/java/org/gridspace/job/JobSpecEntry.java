package org.gridspace.job;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The entry of a running job, with everything that workers need to know before they lease one of its tasks. Every
 * worker may read it, so it contains nothing that gives access to the job's data. In a template, null fields match any
 * value.
 */
@Internal
public final class JobSpecEntry extends JobEntry {
    private static final long serialVersionUID = 1L;
    private static final int RESULT_LEASES = 5;
    private static final long DEFAULT_LEASE_MILLIS = 60_000;
    private static final long MIN_LEASE_MILLIS = 1_000;
    private static final long MAX_LEASE_MILLIS = 86_400_000;

    /** The display name of the job's owner; see {@link Owner#name}. */
    public @Nullable String user;

    /** The {@linkplain JobKey#id ID of the job's key}, or null if the master has no secret to derive a key from. */
    public @Nullable String keyId;

    /** In a secured grid, the master's signature of {@link #statement}. */
    public byte @Nullable [] attestation;

    /** The other owners whose workers the job trusts, separated by commas. */
    public @Nullable String trustedOwners;

    /** True if only trusted workers may run the job's tasks; otherwise null. */
    public @Nullable Boolean trustedWorkersOnly;

    /** The priority of the job; see {@link Scheduling#priority}. */
    public @Nullable Integer priority;

    /**
     * The required labels, separated by commas. This field and all following fields are null unless the master assigns
     * tasks to the workers that make {@linkplain WorkerOfferEntry offers}.
     */
    public @Nullable String labels;

    /** The required heap size; see {@link JobNeeds#memoryBytes}. */
    public @Nullable Long memoryBytes;

    /** The number of slots per task; see {@link JobNeeds#slots}. Also set by {@link #requestOffersForResidents}. */
    public @Nullable Integer slots;

    /** The number of owners that must agree; see {@link JobNeeds#quorum}. */
    public @Nullable Integer quorum;

    /** The code hash of the job's first task, from which a worker can tell whether it has the code. */
    public @Nullable String code;

    /** Creates a template that matches every job. */
    public JobSpecEntry() {}

    /** Returns the text that the master signs. */
    public String statement() {
        return "job " + job + " " + owner + " " + keyId + " " + sandbox;
    }

    /** Sets the job's requirements, and thereby requests offers from workers. */
    public void requestOffers(JobNeeds needs) {
        labels = String.join(",", needs.labels());
        memoryBytes = needs.memoryBytes();
        slots = needs.slots();
        quorum = needs.quorum();
    }

    /** Requests offers for a job that has residents, and whose other tasks are not assigned. */
    public void requestOffersForResidents() {
        slots = 1;
    }

    /** Returns whether the job requests offers only for its residents. */
    public boolean wantsOffersForResidents() {
        return labels == null && slots != null && slots > 0;
    }

    /** Returns the job's requirements; empty if the job does not request offers or the fields are invalid. */
    public Optional<JobNeeds> needs() {
        if (labels == null || memoryBytes == null || slots == null || quorum == null) {
            return Optional.empty();
        }
        try {
            Set<String> names = labels.isEmpty() ? Set.of() : Set.of(labels.split(","));
            return Optional.of(new JobNeeds(names, memoryBytes, slots, quorum));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns whether {@link #trustedOwners} contains the given name. */
    public boolean trusts(String ownerName) {
        return trustedOwners != null && List.of(trustedOwners.split(",")).contains(ownerName);
    }

    /**
     * Returns the lease of the entries that workers write, which is long enough even for a master that is falling behind.
     *
     * @param jobLeaseMillis the value of {@link #leaseMillis}
     */
    public static long resultLeaseMillis(@Nullable Long jobLeaseMillis) {
        long millis = jobLeaseMillis == null ? DEFAULT_LEASE_MILLIS : jobLeaseMillis;
        return RESULT_LEASES * Math.min(MAX_LEASE_MILLIS, Math.max(MIN_LEASE_MILLIS, millis));
    }
}
