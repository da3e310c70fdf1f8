package org.gridspace.job;

import java.util.UUID;
import net.jini.core.entry.Entry;
import org.jspecify.annotations.Nullable;

/**
 * A task that not every worker can run: its program's class path travels with it, which workers of earlier releases don't know; or its classes are compiled for a later Java than {@value #USUAL}, or it uses inputs. All else is as in {@link TaskEntry}; it is a class of its own, and no subclass, so that nobody takes one who doesn't know what it needs. Null fields make
 * it a template.
 */
public class LaterTaskEntry implements Entry {
    private static final long serialVersionUID = 1L;

    /** The feature version that needs no such entry. */
    public static final int USUAL = 17;

    /**
     * The oldest feature version that its classes can be loaded by, such as 21; {@value #USUAL} if it only uses inputs. With the program's class path, as much as {@value TaskJava#WITH_PROGRAM} more.
     */
    public @Nullable Integer java;
    /** As {@link TaskEntry#job}. */
    public @Nullable UUID job;
    /** As {@link TaskEntry#number}. */
    public @Nullable Integer number;
    /** As {@link TaskEntry#subtask}: what such a task has others run is such a task, too. An odd number, and that of a {@link TaskEntry} is even: so its parent knows what it is. */
    public @Nullable Long subtask;
    /** As {@link TaskEntry#parent}. */
    public @Nullable Long parent;
    /** As {@link TaskEntry#root}. */
    public @Nullable Integer root;
    /** As {@link TaskEntry#depth}. */
    public @Nullable Integer depth;
    /** As {@link TaskEntry#owner}. */
    public @Nullable String owner;
    /** As {@link TaskEntry#sandbox}. */
    public @Nullable String sandbox;
    /** As {@link TaskEntry#runsAtOs}. */
    public @Nullable Boolean runsAtOs;
    /** As {@link TaskEntry#runsAtJvm}. */
    public @Nullable Boolean runsAtJvm;
    /** As {@link TaskEntry#runsAtProcess}. */
    public @Nullable Boolean runsAtProcess;
    /** As {@link TaskEntry#code}. */
    public @Nullable String code;
    /** As {@link TaskEntry#task}. */
    public byte @Nullable [] task;
    /** As {@link TaskEntry#proof}. */
    public byte @Nullable [] proof;

    /** A template that matches every such task. */
    public LaterTaskEntry() {}

    /** The same task, for sandboxes that have that Java; of a template with null, one for any. */
    public static LaterTaskEntry of(TaskEntry task, @Nullable Integer java) {
        var later = new LaterTaskEntry();
        later.become(task, java);
        return later;
    }

    final void become(TaskEntry from, @Nullable Integer needed) {
        java = needed;
        job = from.job;
        number = from.number;
        subtask = from.subtask;
        parent = from.parent;
        root = from.root;
        depth = from.depth;
        owner = from.owner;
        sandbox = from.sandbox;
        runsAtOs = from.runsAtOs;
        runsAtJvm = from.runsAtJvm;
        runsAtProcess = from.runsAtProcess;
        code = from.code;
        task = from.task;
        proof = from.proof;
    }

    /** The feature version that such a number stands for. */
    public static int feature(int java) {
        return java % TaskJava.WITH_PROGRAM;
    }

    /** A template for one task. */
    public static LaterTaskEntry template(UUID job, int number) {
        var template = new LaterTaskEntry();
        template.job = job;
        template.number = number;
        return template;
    }

    /** Whether the subtask of that number is such a task. */
    public static boolean isSubtask(long number) {
        return (number & 1) == 1;
    }

    /** A template for one subtask. */
    public static LaterTaskEntry subtask(UUID job, long subtask) {
        var template = new LaterTaskEntry();
        template.job = job;
        template.subtask = subtask;
        return template;
    }

    /** The task, whatever it needs. */
    public TaskEntry asTask() {
        var plain = new TaskEntry();
        plain.job = job;
        plain.number = number;
        plain.subtask = subtask;
        plain.parent = parent;
        plain.root = root;
        plain.depth = depth;
        plain.owner = owner;
        plain.sandbox = sandbox;
        plain.runsAtOs = runsAtOs;
        plain.runsAtJvm = runsAtJvm;
        plain.runsAtProcess = runsAtProcess;
        plain.code = code;
        plain.task = task;
        plain.proof = proof;
        return plain;
    }
}
