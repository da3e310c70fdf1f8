package org.gridspace.benchmarks.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.gridspace.benchmarks.order.Order;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskSerializer;
import org.gridspace.former.CodeCollector;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.worker.sandbox.Child;
import org.gridspace.worker.sandbox.ChildDied;
import org.gridspace.worker.sandbox.Sandbox;
import org.gridspace.worker.sandbox.SandboxLevel;
import org.gridspace.worker.sandbox.TaskReply;
import org.jspecify.annotations.Nullable;

/**
 * A sandbox as a worker has one, under the strict policy at the level that the orders name, and its children by their number, each
 * with the code of one kind of task. Confined to the thread that gives the orders; each child to the thread that uses it.
 */
final class Sandboxed {
    private static final int MOST_CHILDREN = 4;

    private final List<Child> children = new ArrayList<>();
    private @Nullable Sandbox sandbox;

    /** The sandbox, opened at the first call, whose order decides about the level; it ends with the process. */
    Sandbox sandbox(Order order) throws IOException, PolicyProblem {
        if (sandbox == null) {
            sandbox = Sandbox.open(
                    SandboxProfile.standard(), SandboxLevel.values()[order.getInt("level")], MOST_CHILDREN);
        }
        return sandbox;
    }

    /** Ends the children and starts that many, with the code of this task. */
    List<Child> children(Order order, int count, PackedTask task)
            throws IOException, PolicyProblem, ChildDied, InterruptedException {
        children.forEach(Child::close);
        children.clear();
        for (int i = 0; i < count; i++) {
            Child child = sandbox(order).borrow();
            children.add(child);
            child.load(task.code().sha256(), task.code().bytes());
        }
        return List.copyOf(children);
    }

    /** A task with its code. */
    static PackedTask pack(Object task) {
        return new CodeCollector().pack(task, Map.of());
    }

    /** Runs a task; anything but this result is a failure. */
    static void run(Child child, PackedTask task, byte[] result) throws ChildDied, InterruptedException {
        TaskReply reply = child.run(task.bytes());
        if (!(reply instanceof TaskReply.Returned returned) || !Arrays.equals(returned.value(), result)) {
            throw new IllegalStateException("the sandboxed task came to another end: " + reply);
        }
    }

    /** A value as results travel. */
    static byte[] result(Object value) {
        return TaskSerializer.serialize(value);
    }
}
