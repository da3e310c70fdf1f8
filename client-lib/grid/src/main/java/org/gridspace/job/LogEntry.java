package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Output lines of a job's tasks, which the master stores in the space for inspection clients. A later entry may repeat
 * the lines of an earlier entry, which is then removed. In a template, null fields match any value.
 */
@Internal
public class LogEntry implements Entry {
    /** The number of log entries in a space above which any master may remove the oldest: 64 MiB if all are full. */
    public static final int MAX_PER_SPACE = 4_096;

    /**
     * The value of {@link #first} in a short-lived entry that carries stacks to the console. Readers of the output skip
     * it, because its lines seem to precede the first one.
     */
    public static final long NOT_OUTPUT = Integer.MIN_VALUE;

    private static final long serialVersionUID = 1L;

    /** The ID of the job. */
    public @Nullable UUID job;
    /** The index of this entry's first line in the job's whole output, starting at 0, or {@link #NOT_OUTPUT}. */
    public @Nullable Long first;
    /**
     * The lines. Each consists of the task number, a prefix of the worker's ID and the printed text, separated by
     * spaces and terminated by a line feed.
     */
    public @Nullable String text;

    /** Creates a template that matches every log entry. */
    public LogEntry() {}

    /** Returns a template that matches the log entries of the given job. */
    public static LogEntry template(UUID job) {
        var template = new LogEntry();
        template.job = job;
        return template;
    }
}
