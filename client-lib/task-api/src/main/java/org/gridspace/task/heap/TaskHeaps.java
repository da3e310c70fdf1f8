package org.gridspace.task.heap;

import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.vocabulary.heap.HeapId;
import org.jspecify.annotations.Nullable;

/**
 * Manages the shared heaps of a process that runs one task at a time. A heap is opened when the task first uses it and
 * closed when the task ends. Thread-safe.
 */
public final class TaskHeaps {
    private static final AtomicReference<@Nullable Supplier<HeapPort>> HOST = new AtomicReference<>();

    private static volatile @Nullable Supplier<@Nullable TaskGuard> guards;

    private TaskHeaps() {}

    /** Sets up a program that runs tasks on its own threads. The supplier returns the guard of the calling thread's task. */
    public static void installGuards(Supplier<@Nullable TaskGuard> ofThread) {
        guards = ofThread;
    }

    static @Nullable TaskGuard guardOfThread() {
        Supplier<@Nullable TaskGuard> ofThread = guards;
        return ofThread == null ? null : ofThread.get();
    }

    /** Sets up this process to run tasks. The supplier returns the running task's port, which serves all heaps. */
    public static void install(Supplier<HeapPort> host) {
        HOST.set(host);
    }

    /** Returns the running task's port, or null if this process does not run tasks. */
    static @Nullable HeapPort port() {
        Supplier<HeapPort> host = HOST.get();
        return host == null ? null : host.get();
    }

    /** Returns whether a value is a shared object that the space has, so that it is serialized as a mere reference. */
    public static boolean isPublished(@Nullable Object value) {
        ObjectNode node = value instanceof HeapObject object ? object.node : null;
        return node != null && node.published;
    }

    /** Runs the {@linkplain Cell#atEnd actions for the end} of a task whose code has returned or thrown. */
    public static void leave(Consumer<String> warnings) {
        SharedHeap.leaveAll(difference -> warnings.accept("This task " + difference));
    }

    /**
     * Serializes a value that a task passes on, adds its shared objects to the job's heap, and publishes the calling
     * thread's changes.
     *
     * @throws E if serialization fails
     */
    public static <T extends @Nullable Object, E extends Exception> T send(
            long jobHigh, long jobLow, SharedHeap.Serialization<T, E> writing) throws E {
        SharedHeap heap = SharedObjectUsageFlag.hasBegun() ? SharedHeap.ifKnown(new HeapId(jobHigh, jobLow)) : null;
        return heap == null ? writing.run() : heap.send(writing);
    }

    /**
     * Serializes a task's result, adds its shared objects to the job's heap, and publishes all changes of the task.
     *
     * @param jobHigh the upper 64 bits of the job ID
     * @param jobLow the lower 64 bits of the job ID
     * @throws Exception if the function throws it
     */
    public static void finish(long jobHigh, long jobLow, Callable<@Nullable Void> writing) throws Exception {
        ReferencedSharedObjects.inResult(() -> send(jobHigh, jobLow, writing::call));
        SharedHeap.releaseAll();
    }

    /**
     * Closes all heaps after a task has ended. Its changes are published if possible. Monitors that it still holds are
     * released when its session ends.
     */
    public static void end() {
        SharedHeap.endAll();
    }
}
