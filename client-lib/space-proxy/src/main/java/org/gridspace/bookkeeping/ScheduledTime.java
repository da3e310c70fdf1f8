package org.gridspace.bookkeeping;

import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** The next due time of a schedule. The entry is delayed until then. Not thread-safe. */
public final class ScheduledTime implements Entry {
    private static final long serialVersionUID = 1L;

    public @Nullable String name;

    /** The text of the schedule, as {@code Schedule.toString} returns it. */
    public @Nullable String schedule;

    /** The due time in milliseconds since the epoch. */
    public @Nullable Long dueMillis;

    public ScheduledTime() {}

    public ScheduledTime(String name, String schedule, long dueMillis) {
        this.name = name;
        this.schedule = schedule;
        this.dueMillis = dueMillis;
    }

    @Override
    public String toString() {
        return "the schedule " + name;
    }
}
