package org.gridspace.task;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.gridspace.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * Supplies {@link JobSpace#current} with the {@code JobSpace} of the running task. The runtime that executes tasks
 * installs the supplier once per process, before it loads any job code. Thread-safe.
 */
@Internal
public final class TaskHost {
    private static final AtomicReference<@Nullable Supplier<JobSpace>> HOST = new AtomicReference<>();

    private static volatile @Nullable BooleanSupplier isInTask;

    private TaskHost() {}

    /**
     * Sets up this process to run tasks.
     *
     * @param host returns the {@code JobSpace} of the running task, or throws {@code IllegalStateException} if no task
     *     is running
     * @param isTaskThread returns whether the calling thread certainly works for a task, rather than for the program; null if all do
     * @throws IllegalStateException if a host is already installed
     */
    public static void install(Supplier<JobSpace> host, @Nullable BooleanSupplier isTaskThread) {
        if (!HOST.compareAndSet(null, host)) {
            throw new IllegalStateException(
                    "this process is already set up to run tasks; a second TaskHost cannot be installed");
        }
        isInTask = isTaskThread;
    }

    /** Sets up a process in which all threads work for tasks. */
    public static void install(Supplier<JobSpace> host) {
        install(host, null);
    }

    /** Returns the {@code JobSpace} of the task that the calling thread works for, or null for a thread of the program. */
    public static @Nullable JobSpace ofThread() {
        BooleanSupplier check = isInTask;
        return HOST.get() != null && (check == null || check.getAsBoolean()) ? current() : null;
    }

    static JobSpace current() {
        Supplier<JobSpace> host = HOST.get();
        if (host == null) {
            throw new IllegalStateException("a JobSpace is available only inside a task that runs on a grid"
                    + " worker; this process does not run tasks");
        }
        return host.get();
    }
}
