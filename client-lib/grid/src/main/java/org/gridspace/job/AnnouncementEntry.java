package org.gridspace.job;

import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Announces a job's owner, priority and requirements to workers. It is written before the job's {@link JobEntry}. In a
 * template, null fields match any value.
 *
 * @deprecated Only early releases use this class; see {@link JobSpecEntry}.
 */
@Deprecated
@Internal
public class AnnouncementEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;

    /** The display name of the job's owner; see {@link Owner#name}. */
    public @Nullable String user;

    /** In a grid with credentials, the master's signature of {@link #words}. */
    public byte @Nullable [] attestation;

    /** The priority of the job; see {@link Scheduling#priority}. */
    public @Nullable Integer priority;

    /**
     * True if workers should make {@linkplain OfferEntry offers}. Otherwise this field and all following fields are
     * null.
     */
    public @Nullable Boolean granted;

    /** The required labels, separated by commas; see {@link JobNeeds#labels}. */
    public @Nullable String labels;

    /** The required heap size; see {@link JobNeeds#memoryBytes}. */
    public @Nullable Long memoryBytes;

    /** The number of slots per task; see {@link JobNeeds#slots}. */
    public @Nullable Integer slots;

    /** The number of owners that must agree; see {@link JobNeeds#quorum}. */
    public @Nullable Integer quorum;

    /** The code hash of the job's first task; see {@link TaskEntry#code}. */
    public @Nullable String code;

    /** The hashes of the job's inputs, separated by commas; see {@link InputEntry#root}. */
    public @Nullable String inputs;

    /** Creates a template that matches every announcement. */
    public AnnouncementEntry() {}

    /** Returns a template that matches the announcement of the given job. */
    public static AnnouncementEntry template(UUID job) {
        var template = new AnnouncementEntry();
        template.job = job;
        return template;
    }

    /** Returns the text that the owner of a job signs. */
    public static String words(JobEntry job) {
        return "job " + job.job + " " + job.owner;
    }

    /** Sets the job's requirements and requests offers from workers. */
    public void ask(JobNeeds needs) {
        granted = true;
        labels = String.join(",", needs.labels());
        memoryBytes = needs.memoryBytes();
        slots = needs.slots();
        quorum = needs.quorum();
    }

    /** Returns the job's requirements; empty if the job does not request offers or the fields are invalid. */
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
