package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The master's reply to a {@link JobKeyRequestEntry}. Only the worker that made the request can decrypt the key; the
 * hosts of the space cannot. In a template, null fields match any value.
 */
@Internal
public final class JobKeyEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;

    /** The public key from the request, as in {@link JobKeyRequestEntry#workerKey}. */
    public @Nullable String workerKey;

    /** The public half of a key pair that the master has created for this reply, in Base64. */
    public @Nullable String masterKey;

    /** The encrypted key of the job, or null if the job does not trust the worker. */
    public byte @Nullable [] sealedKey;

    /** Creates a template that matches every reply. */
    public JobKeyEntry() {}

    /** Returns a template that matches the reply to a request. */
    public static JobKeyEntry replyTo(JobKeyRequestEntry request) {
        var template = new JobKeyEntry();
        template.job = request.job;
        template.workerKey = request.workerKey;
        return template;
    }
}
