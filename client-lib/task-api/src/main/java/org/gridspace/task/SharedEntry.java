package org.gridspace.task;

import java.util.UUID;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * The entry that stores a value shared through {@link JobSpace#shared}. There is one entry per name, and it is removed
 * when the job ends. A master can read it through {@code grid.space()}. In a template, null fields match any value.
 */
@PublicApi
public final class SharedEntry extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The name of the shared value. */
    public @Nullable String name;
    /** The current value. */
    public @Nullable Object value;

    /** Creates a template that matches all shared values of all jobs. */
    public SharedEntry() {}

    /** Returns a template that matches the shared value with the given job and name. */
    public static SharedEntry template(UUID job, String name) {
        var template = new SharedEntry();
        template.job = job;
        template.name = name;
        return template;
    }
}
