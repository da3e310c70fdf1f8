package org.gridspace.task;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A value that tasks share, as it is in the space: written through {@link JobSpace#shared}, one a name, gone with the job. A master reads
 * it by {@code grid.space()}. Null fields make it a template.
 */
public final class SharedEntry extends JobBound {
    private static final long serialVersionUID = 1L;

    /** The value's name. */
    public @Nullable String name;
    /** The value. */
    public @Nullable Object value;

    /** A template that matches every shared value of every job. */
    public SharedEntry() {}

    /** A template for one value. */
    public static SharedEntry template(UUID job, String name) {
        var template = new SharedEntry();
        template.job = job;
        template.name = name;
        return template;
    }
}
