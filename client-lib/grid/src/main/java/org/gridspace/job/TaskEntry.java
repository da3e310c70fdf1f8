package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A task that is waiting to be run by a worker. It repeats the job's owner and sandbox level because workers select
 * tasks by them: a worker that may not run untrusted tasks never takes one. In a template, null fields match any value.
 *
 * @deprecated Only early releases use this class; see {@link QueuedTaskEntry}.
 */
@Deprecated
@Internal
public class TaskEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /**
     * The maximum size of a serialized task or result in bytes. It is below the maximum entry size to leave space for
     * the other fields.
     */
    public static final int MAX_BYTES = 7 << 20;

    /** The ID of the job. */
    public @Nullable UUID job;
    /** The number of the task within its job, starting at 0; null for a subtask, which the master does not track. */
    public @Nullable Integer number;
    /**
     * For a subtask, its number within the job, greater than 0. This field and the next three are null for a top-level
     * task.
     */
    public @Nullable Long subtask;
    /** For a subtask, the running task that submitted it. The subtask runs only while that task is running. */
    public @Nullable Long parent;
    /** For a subtask, the number of the top-level task from which it descends. */
    public @Nullable Integer root;
    /** For a subtask, the number of its ancestors, at least 1. */
    public @Nullable Integer depth;
    /** The owner of the job, as in {@link JobEntry#owner}. */
    public @Nullable String owner;
    /** The weakest acceptable sandbox level, as in {@link JobEntry#sandbox}. Set by {@link #demand}. */
    public @Nullable String sandbox;
    /**
     * True if the sandbox level {@code os} is acceptable; otherwise null. Workers at that level match on this field.
     */
    public @Nullable Boolean runsAtOs;
    /** True if the sandbox level {@code jvm} is acceptable; otherwise null. */
    public @Nullable Boolean runsAtJvm;
    /** True if the sandbox level {@code process} is acceptable; otherwise null. */
    public @Nullable Boolean runsAtProcess;
    /**
     * The SHA-256 hash of the jar with the task's classes and the job's resources, in lower-case hexadecimal; see
     * {@link CodeEntry}.
     */
    public @Nullable String code;
    /** The serialized task, at most {@link #MAX_BYTES} bytes. Only the sandbox process deserializes it. */
    public byte @Nullable [] task;
    /** The proof of ownership from {@link OwnerSecret#proof(TaskEntry)}, or null if the master has no secret. */
    public byte @Nullable [] proof;

    /** Creates a template that matches every task. */
    public TaskEntry() {}

    /** Returns a template that matches one task. */
    public static TaskEntry template(UUID job, int number) {
        var template = new TaskEntry();
        template.job = job;
        template.number = number;
        return template;
    }

    /** Returns a template that matches one subtask. */
    public static TaskEntry subtask(UUID job, long subtask) {
        var template = new TaskEntry();
        template.job = job;
        template.subtask = subtask;
        return template;
    }

    /**
     * Sets the weakest acceptable sandbox level. Templates match by equality and cannot compare levels, so the entry
     * has one flag for each level. A worker matches on the flag of its own level, which lets the space find the oldest
     * task through a hash index.
     */
    public void demand(SandboxDemand weakest) {
        sandbox = weakest.toString();
        runsAtOs = weakest.isMetBy(SandboxDemand.OS) ? true : null;
        runsAtJvm = weakest.isMetBy(SandboxDemand.JVM) ? true : null;
        runsAtProcess = weakest.isMetBy(SandboxDemand.PROCESS) ? true : null;
    }

    /**
     * Makes this entry a template for tasks that accept the given sandbox level. Every task accepts the level
     * {@code full}.
     */
    public void offer(SandboxDemand level) {
        runsAtOs = level == SandboxDemand.OS ? true : null; // a switch would load an extra class
        runsAtJvm = level == SandboxDemand.JVM ? true : null;
        runsAtProcess = level == SandboxDemand.PROCESS ? true : null;
    }
}
