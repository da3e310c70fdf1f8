package org.gridspace.travel;

import java.util.UUID;
import org.gridspace.task.SharedEntry;

/**
 * The entries which show that an attempt has changed shared state. They are shared values with reserved names, because any
 * worker of a job may write those, and the master renews them. See {@code docs/internals/jobs.md}. Stateless.
 */
public final class ChangeMarks {
    /** The ID of a top-level task in its marks. The IDs of subtasks are positive. */
    public static final long TOP_LEVEL = 0;
    /** The ID in the mark of a top-level task whose changes are all covered by its checkpoint. */
    public static final long CHECKPOINTED = -1;

    private ChangeMarks() {}

    /** Returns a template for all marks of a top-level task and its subtasks. */
    public static SharedEntry ofTree(UUID job, int task) {
        return SharedEntry.template(job, "gridspace: task " + task + " has changed shared state");
    }

    /** Returns the mark with the given ID. */
    public static SharedEntry of(UUID job, int task, long id) {
        SharedEntry mark = ofTree(job, task);
        mark.value = id;
        return mark;
    }

    /** Returns a template for the entry that ends the job's waits on shared state. Its value is the lost task's number. */
    public static SharedEntry lostPartner(UUID job) {
        return SharedEntry.template(job, "gridspace: a partner is lost");
    }

    /** Returns the message with which a task fails instead of running again. */
    public static String refusalOf(int task) {
        return "task " + task
                + " or one of its subtasks has changed shared state, and was then lost or given back by its"
                + " worker. It does not run again, because it would repeat these changes. If that is harmless, set the"
                + " job option idempotent()";
    }

    /** Describes a lost task in the message of a wait. */
    public static String lossOf(int task) {
        return "task " + task + " of the job was lost after it had changed shared state";
    }
}
