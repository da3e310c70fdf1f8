package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * One task to be run. Owner and sandbox stand here again, because workers choose by them: a worker that may not run a
 * stranger's task never takes one. Null fields make it a template.
 */
public class TaskEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** Most bytes of a task or of a result: below the largest entry, with room for the other fields. */
    public static final int MAX_BYTES = 7 << 20;

    /** Its job. */
    public @Nullable UUID job;
    /** Its number within the job, 0 or more; null for a subtask, which no master asks after. */
    public @Nullable Integer number;
    /** Of a subtask: its number among the job's, more than 0. This and the next three are null for a master's task. */
    public @Nullable Long subtask;
    /** Of a subtask: the running task that submitted it. It isn't run without that. */
    public @Nullable Long parent;
    /** Of a subtask: the number of the master's task that it is a part of. */
    public @Nullable Integer root;
    /** Of a subtask: how many tasks it descends from, 1 or more. */
    public @Nullable Integer depth;
    /** As in {@link JobEntry#owner}. */
    public @Nullable String owner;
    /** As in {@link JobEntry#sandbox}; see {@link #demand}. */
    public @Nullable String sandbox;
    /** True if a sandbox of the level {@code os} will do, else null: workers at that level ask for it, as below. */
    public @Nullable Boolean runsAtOs;
    /** True if a sandbox of the level {@code jvm} will do, else null. */
    public @Nullable Boolean runsAtJvm;
    /** True if a sandbox of the level {@code process} will do, else null. */
    public @Nullable Boolean runsAtProcess;
    /** SHA-256 of the jar with its classes and the job's resources, in lower case hexadecimal; see {@link CodeEntry}. */
    public @Nullable String code;
    /** The task in Java serialization, at most {@link #MAX_BYTES}. Only the sandbox's child looks into it. */
    public byte @Nullable [] task;
    /** {@link OwnerSecret#proof(TaskEntry)}; null where there is no secret. */
    public byte @Nullable [] proof;

    /** A template that matches every task. */
    public TaskEntry() {}

    /** A template for one task. */
    public static TaskEntry template(UUID job, int number) {
        var template = new TaskEntry();
        template.job = job;
        template.number = number;
        return template;
    }

    /** A template for one subtask. */
    public static TaskEntry subtask(UUID job, long subtask) {
        var template = new TaskEntry();
        template.job = job;
        template.subtask = subtask;
        return template;
    }

    /**
     * Demands a sandbox at least this strong. A template has equal fields and no order, so the entry says of each level whether
     * it will do, and a worker asks for its own with one field: found by a hash index, oldest first.
     */
    public void demand(SandboxDemand weakest) {
        sandbox = weakest.toString();
        runsAtOs = weakest.isMetBy(SandboxDemand.OS) ? true : null;
        runsAtJvm = weakest.isMetBy(SandboxDemand.JVM) ? true : null;
        runsAtProcess = weakest.isMetBy(SandboxDemand.PROCESS) ? true : null;
    }

    /** Makes this a template for tasks that will run in a sandbox of that level; any task does at the level full. */
    public void offer(SandboxDemand level) {
        runsAtOs = level == SandboxDemand.OS ? true : null; // no switch: that would be a class more in each child
        runsAtJvm = level == SandboxDemand.JVM ? true : null;
        runsAtProcess = level == SandboxDemand.PROCESS ? true : null;
    }
}
