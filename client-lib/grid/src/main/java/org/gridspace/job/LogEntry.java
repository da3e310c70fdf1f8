package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Lines that tasks of a job have printed, for people who ask from elsewhere: left by the master that has shown them. A later one may have the lines of an earlier one as
 * well, which then goes. Null fields make it a template.
 */
public class LogEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The job. */
    public @Nullable UUID job;
    /** The number of its first line, counted from 0 through all that the job has printed. */
    public @Nullable Long first;
    /** Each line with the number of its task, the beginning of its worker's identity, and what was printed, with a blank between them and a line feed at the end. */
    public @Nullable String text;

    /** A template that matches all lines. */
    public LogEntry() {}

    /** A template for the lines of a job. */
    public static LogEntry template(UUID job) {
        var template = new LogEntry();
        template.job = job;
        return template;
    }
}
