package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A command to the workers or the master of a job. Recipients read the entry and leave it in the space. In a template,
 * null fields match any value.
 */
@Internal
public class ControlEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The {@link #kind} that tells workers to stop the task with the given {@link #number}. */
    public static final String CANCEL_TASK = "cancel-task";

    /** The {@link #kind} that tells the master to cancel the whole job. */
    static final String CANCEL_JOB = "cancel-job";

    /** The {@link #kind} that tells workers to send the output of the job's tasks as {@link OutputEntry} entries. */
    static final String SEND_OUTPUT = "send-output";

    /**
     * The {@link #kind} that tells workers to add the stacks of the job's running tasks to their output. The
     * {@link #number} identifies the request. A negative number asks only for the tasks that have run for at least
     * {@code -number / }{@link #STACK_REQUESTS_PER_SECOND} seconds.
     */
    public static final String SHOW_STACKS = "show-stacks";

    /** The number of {@link #SHOW_STACKS} requests that stand for the same least run time. */
    public static final int STACK_REQUESTS_PER_SECOND = 10_000;

    /** The longest lease of a {@link #SHOW_STACKS} entry. */
    public static final long STACKS_LEASE_MILLIS = 3_000;

    /** The start of each line of a stack, before the request's number, a space and the text. An empty text ends a stack. */
    public static final String STACK_LINE = "Gridspace stack ";

    /** The ID of the job. */
    public @Nullable UUID job;
    /** The command: {@link #CANCEL_TASK}, {@link #CANCEL_JOB}, {@link #SEND_OUTPUT} or {@link #SHOW_STACKS}. */
    public @Nullable String kind;
    /** The number of the task, or null if the command applies to the whole job. */
    public @Nullable Integer number;

    /** Creates a template that matches every command. */
    public ControlEntry() {}

    /** Returns the command that cancels one task, for use as an entry or a template. */
    public static ControlEntry cancelTask(UUID job, int number) {
        var entry = new ControlEntry();
        entry.job = job;
        entry.kind = CANCEL_TASK;
        entry.number = number;
        return entry;
    }

    /** Returns the command that tells a job's master to cancel the job, for use as an entry or a template. */
    public static ControlEntry cancelJob(UUID job) {
        var entry = new ControlEntry();
        entry.job = job;
        entry.kind = CANCEL_JOB;
        return entry;
    }

    /** Returns the command that requests the output of a job's tasks, for use as an entry or a template. */
    public static ControlEntry sendOutput(UUID job) {
        var entry = new ControlEntry();
        entry.job = job;
        entry.kind = SEND_OUTPUT;
        return entry;
    }

    /** Returns the command that requests the stacks of a job's tasks, or with a null number the template for it. */
    public static ControlEntry showStacks(UUID job, @Nullable Integer request) {
        var entry = new ControlEntry();
        entry.job = job;
        entry.kind = SHOW_STACKS;
        entry.number = request;
        return entry;
    }
}
