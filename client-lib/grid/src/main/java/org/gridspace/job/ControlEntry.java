package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/** A word to the workers that have to do with a job, or to its master, who read it and leave it there. Null fields make it a template. */
public class ControlEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** {@link #kind}: the task {@link #number} is to be stopped. */
    public static final String CANCEL_TASK = "cancel-task";

    /** {@link #kind}: the master is to end the whole job. */
    static final String CANCEL_JOB = "cancel-job";

    /** {@link #kind}: what the job's tasks print is to be sent, as {@link OutputEntry}. */
    static final String SEND_OUTPUT = "send-output";

    /** The job. */
    public @Nullable UUID job;
    /** {@link #CANCEL_TASK}, {@link #CANCEL_JOB} or {@link #SEND_OUTPUT}. */
    public @Nullable String kind;
    /** Which task; null for all. */
    public @Nullable Integer number;

    /** A template that matches every word. */
    public ControlEntry() {}

    /** Says, or waits for, the cancelling of one task. */
    public static ControlEntry cancelTask(UUID job, int number) {
        var entry = new ControlEntry();
        entry.job = job;
        entry.kind = CANCEL_TASK;
        entry.number = number;
        return entry;
    }

    /** Says, or waits for, the cancelling of the whole job: for its master, wherever that is. */
    public static ControlEntry cancelJob(UUID job) {
        var entry = new ControlEntry();
        entry.job = job;
        entry.kind = CANCEL_JOB;
        return entry;
    }

    /** Says, or asks, that the master wants what its tasks print. */
    public static ControlEntry sendOutput(UUID job) {
        var entry = new ControlEntry();
        entry.job = job;
        entry.kind = SEND_OUTPUT;
        return entry;
    }
}
