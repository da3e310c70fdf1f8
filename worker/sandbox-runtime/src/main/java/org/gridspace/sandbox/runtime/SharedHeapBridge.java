package org.gridspace.sandbox.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.task.heap.TaskHeaps;
import org.gridspace.travel.value.MutationDetector;
import org.jspecify.annotations.Nullable;

/**
 * Connects the sandbox runtime to the shared object heap and publishes a task's changes to shared objects when the task
 * ends. This is a separate class so that tasks without shared objects do not load the heap classes. Stateless.
 */
final class SharedHeapBridge {
    private SharedHeapBridge() {}

    /** Makes the given provider the source of shared objects for tasks. */
    static void install(JobSpaceProvider door) {
        TaskHeaps.install(door::heap);
    }

    /**
     * Settles the permits of a task whose code has ended, and reports its differences from a thread.
     *
     * @return the message about a change that the task has made to a stored value and would lose, or null
     */
    static @Nullable String leave() {
        List<String> lost = new ArrayList<>(0);
        TaskHeaps.leave(difference -> {
            if (difference.startsWith(MutationDetector.CHANGES)) {
                lost.add(difference);
            } else {
                DifferenceWarnings.report(difference);
            }
        });
        return lost.isEmpty() ? null : lost.get(0);
    }

    /** Serializes a task's result and publishes the task's changes to shared objects. */
    static void finish(long jobHigh, long jobLow, Callable<@Nullable Void> writing) throws Exception {
        TaskHeaps.finish(jobHigh, jobLow, writing);
    }

    /** Cleans up after a task, whether it succeeded or failed. */
    static void end() {
        TaskHeaps.end();
    }
}
