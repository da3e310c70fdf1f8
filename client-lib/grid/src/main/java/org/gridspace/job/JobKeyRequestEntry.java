package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A worker's request for the {@link JobKey} of a job that trusts the worker. The master takes the request and writes a
 * {@link JobKeyEntry}. In a template, null fields match any value.
 */
@Internal
public final class JobKeyRequestEntry implements Entry {
    /** The lease of a request and of its reply, in milliseconds. */
    public static final long LEASE_MILLIS = 10_000;

    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;

    /** The public half of a key pair that the worker has created for this request, in Base64. */
    public @Nullable String workerKey;

    /** The worker's signature of {@link #statement}. */
    public byte @Nullable [] attestation;

    /** Creates a template that matches every request. */
    public JobKeyRequestEntry() {}

    /** Returns a template that matches the requests for the key of a job. */
    public static JobKeyRequestEntry template(UUID job) {
        var template = new JobKeyRequestEntry();
        template.job = job;
        return template;
    }

    /** Returns the text that the worker signs. */
    public String statement() {
        return "key request " + job + " " + workerKey;
    }
}
