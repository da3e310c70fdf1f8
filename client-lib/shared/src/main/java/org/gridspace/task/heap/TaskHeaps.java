package org.gridspace.task.heap;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.gridspace.vocabulary.heap.HeapId;
import org.jspecify.annotations.Nullable;

/** The heaps of a process that runs one task at a time: they are opened when the task meets them, and end with it. Thread-safe. */
public final class TaskHeaps {
    private static final AtomicReference<@Nullable Supplier<HeapPort>> HOST = new AtomicReference<>();

    private TaskHeaps() {}

    /** Makes this process one that runs tasks: answers the running task's way to whatever heap. */
    public static void install(Supplier<HeapPort> host) {
        HOST.set(host);
    }

    /** The running task's way; null in a process that runs none. */
    static @Nullable HeapPort port() {
        Supplier<HeapPort> host = HOST.get();
        return host == null ? null : host.get();
    }

    /**
     * Writes a task's result, whose shared objects are its job's, and gives up all that the task has changed.
     *
     * @param jobHigh the upper half of the job's number
     * @param jobLow the lower half
     *
     * @throws Exception what the function throws
     */
    public static void finish(long jobHigh, long jobLow, Callable<@Nullable Void> writing) throws Exception {
        Mentions.inResult(() -> SharedHeap.ofTask(new HeapId(jobHigh, jobLow)).send(writing::call));
        SharedHeap.releaseAll();
    }

    /** The task is over. What it has changed is given up, as far as that works; what it had in monitors ends with its session. */
    public static void end() {
        SharedHeap.endAll();
    }
}
