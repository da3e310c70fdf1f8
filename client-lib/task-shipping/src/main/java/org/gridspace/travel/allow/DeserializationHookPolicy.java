package org.gridspace.travel.allow;

import java.util.Set;
import java.util.function.Predicate;
import org.gridspace.graph.ClassLayout;

/**
 * Tests whether the deserialization methods of a class may run on untrusted data. This is allowed for the program's own
 * classes, for classes that the job accepts by name ({@link ClassPatterns}), and for the values of Gridspace's task
 * API. Immutable.
 */
public final class DeserializationHookPolicy implements Predicate<Class<?>> {
    /** Listed by name, because a sandbox process loads these classes only when a task uses them. */
    private static final Set<String> TASK_API = Set.of(
            "org.gridspace.task.GridFile",
            "org.gridspace.task.JobSpaceException",
            "org.gridspace.task.JobSpaceException$Happened",
            "org.gridspace.task.JobSpaceException$Reason",
            "org.gridspace.task.SerializedOptional",
            "org.gridspace.task.SubtaskFailed",
            "org.gridspace.task.file.FileContent",
            "org.gridspace.task.heap.BareObject",
            "org.gridspace.task.heap.Cell",
            "org.gridspace.task.heap.HeapFailure",
            "org.gridspace.task.heap.HeapFailure$Reason",
            "org.gridspace.task.heap.HeapObject",
            "org.gridspace.task.heap.SharedReference",
            "org.gridspace.task.sync.GridAtomicLong",
            "org.gridspace.task.sync.GridAtomicReference",
            "org.gridspace.task.sync.GridCountDownLatch",
            "org.gridspace.task.sync.GridCyclicBarrier",
            "org.gridspace.task.sync.GridMap",
            "org.gridspace.task.sync.GridQueue",
            "org.gridspace.task.sync.GridReadWriteLock",
            "org.gridspace.task.sync.GridReadWriteLock$ReadLock",
            "org.gridspace.task.sync.GridReadWriteLock$WriteLock",
            "org.gridspace.task.sync.GridSemaphore",
            "org.gridspace.task.sync.WriteCondition");

    private final Predicate<Class<?>> program;
    private final ClassPatterns accepted;

    /** @param program tests whether a class belongs to the program */
    public DeserializationHookPolicy(Predicate<Class<?>> program, ClassPatterns accepted) {
        this.program = program;
        this.accepted = accepted;
    }

    @Override
    public boolean test(Class<?> type) {
        return accepted.matches(type) || !ClassLayout.isJdk(type) && (isTaskValue(type) || program.test(type));
    }

    boolean isAccepted(Class<?> type) {
        return accepted.matches(type);
    }

    private static boolean isTaskValue(Class<?> type) {
        return TASK_API.contains(type.getName());
    }
}
