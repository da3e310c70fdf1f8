package org.gridspace.child;

import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.task.heap.HeapPort;
import org.gridspace.task.heap.Mentions;
import org.gridspace.task.heap.SharedHeap;
import org.gridspace.task.heap.TaskHeaps;
import org.jspecify.annotations.Nullable;

/** How a task ends that has shared objects. By itself, so that other tasks needn't load what it needs. No state. */
final class SharedEnd {
    private SharedEnd() {}

    /** Tasks find what they share by this door. */
    static void install(GridDoor door) {
        TaskHeaps.install(new Way(door));
    }

    private static final class Way implements Supplier<HeapPort> {
        private final GridDoor door;

        Way(GridDoor door) {
            this.door = door;
        }

        @Override
        public HeapPort get() {
            return door.heap();
        }
    }

    /** Writes the result of a task, and lets others see what the task has changed. */
    static void finish(long jobHigh, long jobLow, Callable<@Nullable Void> writing) throws Exception {
        TaskHeaps.finish(jobHigh, jobLow, writing);
    }

    /** The task is over, however it went. */
    static void end() {
        TaskHeaps.end();
    }

    /** Writes an object for nobody to read, so that the shared ones in it needn't stay for that. */
    static void lookAt(@Nullable Object value, OutputStream to) throws IOException {
        new Mentions().writing(new Looking(value, to));
    }

    private record Looking(@Nullable Object value, OutputStream to)
            implements SharedHeap.Serialization<OutputStream, IOException> {
        @Override
        public OutputStream run() throws IOException {
            ObjectGraph.write(value, to, Leaving.TASK);
            return to;
        }
    }
}
