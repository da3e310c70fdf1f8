package org.gridspace.local.inprocess;

import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.task.JobSpace;
import org.gridspace.task.TaskHost;
import org.jspecify.annotations.Nullable;

/**
 * Which task the code of a thread belongs to, for {@link JobSpace#current}. In a worker's child there's only one; here it is that of the thread, or
 * of the one that made it, and for threads that were there before, such as those of the common pool, the only one that runs. Process-wide, as
 * that question is. Thread-safe.
 */
final class RunningTask {
    private static final InheritableThreadLocal<@Nullable JobSpace> CURRENT = new InheritableThreadLocal<>();
    private static final Set<JobSpace> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        TaskHost.install(RunningTask::current);
    }

    private RunningTask() {}

    /** The calling thread runs this task, until {@link #end}. */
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
                            ? "there is a JobSpace only while a task runs"
                            : "several tasks run in this process, and this thread was made by none of them: hand it the JobSpace");
        }
        return only;
    }
}
