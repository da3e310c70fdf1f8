package org.gridspace.job;

import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A credit for the time that one owner's workers spent on the job of another owner. The job's master writes it. A
 * worker of the job's owner takes the entry and repays the time by favoring the tasks of the credited owner. In a
 * template, null fields match any value.
 */
@Internal
public class ThanksEntry implements Entry {
    /** The lease of the entry, in milliseconds. */
    public static final long LEASE_MILLIS = 3_600_000;

    private static final long serialVersionUID = 1L;

    /** The owner who owes the time, as in {@link JobEntry#owner}. */
    public @Nullable String owner;

    /** The owner whose workers did the work, in the format of {@link Owner#told}. */
    public @Nullable String giver;

    /** The amount of time owed, in milliseconds. */
    public @Nullable Long millis;

    /** The time at which the entry was created, in milliseconds since the epoch. */
    public @Nullable Long atMillis;

    /** The authentication code from {@link OwnerSecret#proof(ThanksEntry)}. */
    public byte @Nullable [] proof;

    /** Creates a template that matches every credit entry. */
    public ThanksEntry() {}

    /** Returns a template that matches the credit entries for time that the given owner owes. */
    public static ThanksEntry template(String owner) {
        var template = new ThanksEntry();
        template.owner = owner;
        return template;
    }
}
