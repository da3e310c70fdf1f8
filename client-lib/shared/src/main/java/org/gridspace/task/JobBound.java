package org.gridspace.task;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** A base for entries that tasks share: an entry of one job. Subclasses add public fields, of object types only. */
public abstract class JobBound implements Entry {
    private static final long serialVersionUID = 1L;

    /** The job; null means the task's own, or in a master's template any. */
    public @Nullable UUID job;
}
