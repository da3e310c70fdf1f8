package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * A task that waits for a worker. Workers select tasks by queue, sandbox level and Java version. In a template, null
 * fields match any value.
 */
@Internal
public final class QueuedTaskEntry implements Entry {
    /** The maximum size of a serialized task or result in bytes. An entry has room for this and its other fields. */
    public static final int MAX_BYTES = 7 << 20;

    /** The Java feature version that every worker supports. */
    public static final int OLDEST_JAVA = 17;

    private static final long serialVersionUID = 1L;

    /** The ID of the job; see {@link JobIds}. */
    public @Nullable UUID job;

    /** The number of the task within its job, starting at 0; null for a subtask, which the master does not track. */
    public @Nullable Integer number;

    /**
     * For a {@linkplain TaskBatch batch}, the number of its tasks, of which {@link #number} names the first; otherwise
     * null.
     */
    public @Nullable Integer count;

    /**
     * A random number that the master chooses each time it writes the task, and that the result repeats; null for a
     * subtask.
     */
    public @Nullable Long attempt;

    /** The time after the job's start at which the master wrote this entry, in milliseconds; null for a subtask. */
    public @Nullable Long queuedMillis;

    /** The number of a subtask within the job. This field and the next three are null for a top-level task. */
    public @Nullable Long subtask;

    /** The running task that submitted the subtask. The subtask runs only while that task is running. */
    public @Nullable Long parent;

    /** The number of the top-level task from which the subtask descends. */
    public @Nullable Integer root;

    /** The number of the subtask's ancestors, at least 1. */
    public @Nullable Integer depth;

    /** The name of the queue, which determines the workers that may lease the task; see {@link TaskQueues}. */
    public @Nullable String queue;

    /** The ID of a worker that must not lease the task because the task has failed there; otherwise empty. */
    public @Nullable String avoids;

    /** True if a trusted worker should run no other task meanwhile, because this one may crash workers; otherwise null. */
    public @Nullable Boolean runsAlone;

    /** The owner of the job, as in {@link JobEntry#owner}. */
    public @Nullable String owner;

    /** The weakest acceptable sandbox level, as in {@link JobEntry#sandbox}. Set by {@link #demand}. */
    public @Nullable String sandbox;

    /** True if the sandbox level {@code os} is acceptable; otherwise null. */
    public @Nullable Boolean runsAtOs;

    /** True if the sandbox level {@code jvm} is acceptable; otherwise null. */
    public @Nullable Boolean runsAtJvm;

    /** True if the sandbox level {@code process} is acceptable; otherwise null. */
    public @Nullable Boolean runsAtProcess;

    /** The oldest Java feature version that can load the task's classes, at least {@value #OLDEST_JAVA}. */
    public @Nullable Integer java;

    /** The SHA-256 hash of the jar with the task's classes and the job's resources; see {@link CodeEntry}. */
    public @Nullable String code;

    /**
     * The SHA-256 hash of the job's list of inputs, which is stored as {@link CodeEntry} chunks; null if the job has no
     * inputs.
     */
    public @Nullable String inputs;

    /**
     * The serialized task or the tasks of a batch, at most {@link #MAX_BYTES} bytes. Only the sandbox process
     * deserializes a task.
     */
    public byte @Nullable [] task;

    /** The authentication code from {@link JobKey#proof(QueuedTaskEntry)}, or null if the writer lacks the job's key. */
    public byte @Nullable [] proof;

    /** Creates a template that matches every task. */
    public QueuedTaskEntry() {}

    /** Returns a template that matches all tasks and subtasks of a job. */
    public static QueuedTaskEntry template(UUID job) {
        var template = new QueuedTaskEntry();
        template.job = job;
        return template;
    }

    /** Returns a template that matches every attempt of one task. */
    public static QueuedTaskEntry template(UUID job, int number) {
        QueuedTaskEntry template = template(job);
        template.number = number;
        return template;
    }

    /** Returns a template that matches one subtask. */
    public static QueuedTaskEntry subtask(UUID job, long subtask) {
        QueuedTaskEntry template = template(job);
        template.subtask = subtask;
        return template;
    }

    /** Returns an entry with the same job, requirements, code and inputs as this one, and no other fields. */
    public QueuedTaskEntry withoutTask() {
        var copy = new QueuedTaskEntry();
        copy.job = job;
        copy.avoids = "";
        copy.owner = owner;
        copy.sandbox = sandbox;
        copy.runsAtOs = runsAtOs;
        copy.runsAtJvm = runsAtJvm;
        copy.runsAtProcess = runsAtProcess;
        copy.java = java;
        copy.code = code;
        copy.inputs = inputs;
        return copy;
    }

    /**
     * Sets the weakest acceptable sandbox level. The entry has one flag for each level, and a worker matches on the
     * flag of its own level. The space can then find the oldest task through a hash index.
     */
    public void demand(SandboxDemand weakest) {
        sandbox = weakest.toString();
        runsAtOs = weakest.isMetBy(SandboxDemand.OS) ? true : null;
        runsAtJvm = weakest.isMetBy(SandboxDemand.JVM) ? true : null;
        runsAtProcess = weakest.isMetBy(SandboxDemand.PROCESS) ? true : null;
    }

    /** Makes this entry a template for tasks that accept a sandbox level. Every task accepts the level {@code full}. */
    public void offer(SandboxDemand level) {
        runsAtOs = level == SandboxDemand.OS ? true : null; // a switch would load an extra class
        runsAtJvm = level == SandboxDemand.JVM ? true : null;
        runsAtProcess = level == SandboxDemand.PROCESS ? true : null;
    }
}
