package org.gridspace.local.inprocess;

import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.sandbox.runtime.grid.PipeSpaceFactory;
import org.gridspace.task.JobSpace;
import org.gridspace.task.TaskHost;
import org.gridspace.task.heap.TaskHeaps;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which task each thread works for, to implement {@link JobSpace#current}. A sandbox process runs only one task,
 * but an in-process grid runs several at once.
 *
 * <p>A thread belongs to the task that it runs, or else to the task of the thread that created it. Any other thread,
 * such as a thread of the common fork-join pool, belongs to the running task if exactly one task is running. The state
 * is process-wide because {@code JobSpace.current} is static. Thread-safe.
 */
final class CurrentTaskRegistry {
    private static final InheritableThreadLocal<@Nullable JobSpace> CURRENT = new InheritableThreadLocal<>();
    private static final Set<JobSpace> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        TaskHost.install(CurrentTaskRegistry::current, () -> CURRENT.get() != null && RUNNING.contains(CURRENT.get()));
        TaskHeaps.installGuards(() -> {
            JobSpace own = CURRENT.get();
            return own != null && RUNNING.contains(own) ? PipeSpaceFactory.guardOf(own) : null;
        });
    }

    private CurrentTaskRegistry() {}

    /** Associates the calling thread with the task until {@link #end} is called. */
    static void begin(JobSpace task) {
        RUNNING.add(task);
        CURRENT.set(task);
    }

    static void end(JobSpace task) {
        RUNNING.remove(task);
        CURRENT.remove();
    }

    private static JobSpace current() {
        JobSpace own = CURRENT.get();
        if (own != null) {
            return own;
        }
        Iterator<JobSpace> running = RUNNING.iterator();
        JobSpace only = running.hasNext() ? running.next() : null;
        if (only == null || running.hasNext()) {
            throw new IllegalStateException(
                    only == null
                            ? "a JobSpace is available only while a task is running; in the program, use Grid.space()"
                            : "several tasks are running in this process and none of them created this"
                                    + " thread; pass the JobSpace to the thread explicitly");
        }
        return only;
    }
}
