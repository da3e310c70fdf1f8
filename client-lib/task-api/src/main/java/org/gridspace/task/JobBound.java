package org.gridspace.task;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * Base class for entries that belong to one job and are shared by its tasks. Subclasses add public fields, which must
 * have reference types, not primitive types.
 */
@PublicApi
public abstract class JobBound implements Entry {
    private static final long serialVersionUID = 1L;

    /**
     * The ID of the job. In a task, null stands for the task's own job. In a master's template, null matches any job.
     */
    public @Nullable UUID job;
}
