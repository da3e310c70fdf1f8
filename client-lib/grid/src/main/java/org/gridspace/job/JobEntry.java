package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Marks a job as alive: its tasks may run only while this entry is in the space. In a template, null fields match any
 * value.
 */
@Internal
public class JobEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;
    /** The display name of the job. */
    public @Nullable String name;
    /** The owner of the job: {@link OwnerSecret#owner()}, or {@link #NOBODY} if the master has no secret. */
    public @Nullable String owner;
    /** The weakest acceptable sandbox level, as returned by {@link SandboxDemand#toString}. */
    public @Nullable String sandbox;
    /** The lease of this entry and of the job's code, in milliseconds. The lease of results is five times as long. */
    public @Nullable Long leaseMillis;
    /** Always null. Without this field, a worker could not find the jobs of the previous release in order to refuse them. */
    public byte @Nullable [] proof;

    /** The owner of jobs whose master has no secret. */
    public static final String NOBODY = "nobody";

    /** Creates a template that matches every job. */
    public JobEntry() {}

    /** Returns a template that matches the given job. */
    public static JobEntry template(UUID job) {
        var template = new JobEntry();
        template.job = job;
        return template;
    }
}
