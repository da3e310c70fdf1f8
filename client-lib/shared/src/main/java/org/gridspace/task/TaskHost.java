package org.gridspace.task;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@link JobSpace#current} which task is asking. Set once a process by what runs tasks in it, before any job's code is there.
 * Thread-safe.
 */
public final class TaskHost {
    private static final AtomicReference<@Nullable Supplier<JobSpace>> HOST = new AtomicReference<>();

    private TaskHost() {}

    /**
     * Makes this process one that runs tasks.
     *
     * @param host answers the running task's space, or throws IllegalStateException if none is running
     * @throws IllegalStateException if it is one already
     */
    public static void install(Supplier<JobSpace> host) {
        if (!HOST.compareAndSet(null, host)) {
            throw new IllegalStateException("this process runs tasks already");
        }
    }

    static JobSpace current() {
        Supplier<JobSpace> host = HOST.get();
        if (host == null) {
            throw new IllegalStateException(
                    "there is a JobSpace only inside of a task that a grid's worker runs, not in this process");
        }
        return host.get();
    }
}
