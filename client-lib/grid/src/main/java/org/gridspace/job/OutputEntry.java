package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * What a task has printed, in whole lines, for a master that wants it ({@link ControlEntry#SEND_OUTPUT}). One that lasts leaves several; the last
 * one enters the space together with the task's result. Null fields make it a template.
 */
public class OutputEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The job. */
    public @Nullable UUID job;
    /** The number of the master's task that printed it, or had a subtask that did. */
    public @Nullable Integer number;
    /** Which worker ran it, as in {@link ResultEntry#worker}. */
    public @Nullable String worker;
    /** The lines, each with a line feed at its end but for the last one, maybe. */
    public @Nullable String text;
    /** How many bytes have been left out since the task's beginning, as it printed more than its worker lets through; null for none. */
    public @Nullable Long leftOut;
    /** True if the master's task has ended, so that no more can come; else null. */
    public @Nullable Boolean last;

    /** A template that matches all output. */
    public OutputEntry() {}

    /** A template for all output of a job. */
    public static OutputEntry template(UUID job) {
        var template = new OutputEntry();
        template.job = job;
        return template;
    }

    /** A template for the output of one task. */
    public static OutputEntry template(UUID job, int number) {
        OutputEntry template = template(job);
        template.number = number;
        return template;
    }
}
