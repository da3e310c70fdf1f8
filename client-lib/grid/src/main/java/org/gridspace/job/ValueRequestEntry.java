package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A worker's request to upload a {@link LocalValue} that it cannot read. The master takes the request and writes a
 * {@link ValueReplyEntry}. In a template, null fields match any value.
 */
@Internal
public final class ValueRequestEntry implements Entry {
    /** The lease of a request and of its reply in milliseconds, after which the worker repeats the request. */
    public static final long LEASE_MILLIS = 10_000;

    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;

    /** A random ID, which the reply repeats. */
    public @Nullable UUID request;

    /** The {@linkplain LocalValue#name name} of the value. */
    public @Nullable String value;

    /** Whether the worker has the job's key, and accepts only a reply from a holder of that key. */
    public @Nullable Boolean hasKey;

    /** Creates a template that matches every request. */
    public ValueRequestEntry() {}

    /** Returns a template that matches the requests to the master of a job. */
    public static ValueRequestEntry template(UUID job) {
        var template = new ValueRequestEntry();
        template.job = job;
        return template;
    }
}
