package org.gridspace.job;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** What a job says to workers beside its {@link JobEntry}, before which it is written. Null fields make it a template. */
public class AnnouncementEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The job. */
    public @Nullable UUID job;

    /** {@link Owner#name}. */
    public @Nullable String user;

    /** With keys, its master's attestation of {@link #words}. */
    public byte @Nullable [] attestation;

    /** {@link Scheduling#priority}. */
    public @Nullable Integer priority;

    /** True if workers are to make {@linkplain OfferEntry offers}; else null, as all below. */
    public @Nullable Boolean granted;

    /** {@link JobNeeds#labels}, with commas between them. */
    public @Nullable String labels;

    /** {@link JobNeeds#memoryBytes}. */
    public @Nullable Long memoryBytes;

    /** {@link JobNeeds#slots}. */
    public @Nullable Integer slots;

    /** {@link JobNeeds#quorum}. */
    public @Nullable Integer quorum;

    /** {@link TaskEntry#code} of its first task. */
    public @Nullable String code;

    /** {@link InputEntry#root} of its inputs, with commas between them. */
    public @Nullable String inputs;

    /** A template that matches every announcement. */
    public AnnouncementEntry() {}

    /** A template for one job's. */
    public static AnnouncementEntry template(UUID job) {
        var template = new AnnouncementEntry();
        template.job = job;
        return template;
    }

    /** What the owner of a job attests. */
    public static String words(JobEntry job) {
        return "job " + job.job + " " + job.owner;
    }

    /** Says what the job needs, and asks for offers. */
    public void ask(JobNeeds needs) {
        granted = true;
        labels = String.join(",", needs.labels());
        memoryBytes = needs.memoryBytes();
        slots = needs.slots();
        quorum = needs.quorum();
    }

    /** What it needs; empty if it asks for no offers, or makes no sense. */
    public Optional<JobNeeds> needs() {
        if (granted == null || labels == null || memoryBytes == null || slots == null || quorum == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    new JobNeeds(labels.isEmpty() ? Set.of() : Set.of(labels.split(",")), memoryBytes, slots, quorum));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
