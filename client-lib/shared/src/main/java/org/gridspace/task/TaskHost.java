package org.gridspace.task;

import java.util.concurrent.atomic.AtomicReference;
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

    private TaskHost() {}

    /**
     * Sets up this process to run tasks.
     *
     * @param host returns the {@code JobSpace} of the running task, or throws {@code IllegalStateException} if no task
     *     is running
     * @throws IllegalStateException if a host is already installed
     */
    public static void install(Supplier<JobSpace> host) {
        if (!HOST.compareAndSet(null, host)) {
            throw new IllegalStateException(
                    "this process is already set up to run tasks; a second TaskHost cannot be installed");
        }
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
