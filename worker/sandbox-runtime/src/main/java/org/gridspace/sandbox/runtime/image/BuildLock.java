package org.gridspace.sandbox.runtime.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.disk.ExclusiveFileLock;
import org.jspecify.annotations.Nullable;

/**
 * Uses a file lock to keep processes on this machine from building the same {@link SandboxImage} at the same time. Many
 * workers start together on a new machine, and each build takes one core and half a gigabyte of memory for several
 * seconds. Stateless.
 */
final class BuildLock {
    /** Maximum time to wait for the lock, because its holder may be suspended. */
    private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(2);

    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    private BuildLock() {}

    /** Builds the artifact. */
    interface BuildAction {
        /** Runs the build. */
        void run() throws IOException;
    }

    /** Checks whether the artifact exists. */
    interface ExistenceCheck {
        /** Returns whether the artifact exists. */
        boolean exists() throws IOException;
    }

    /**
     * Acquires the lock and then runs the build, unless the artifact exists by then.
     *
     * @param lock the file to lock during the build
     */
    static void buildIfAbsent(Path lock, ExistenceCheck check, BuildAction action) throws IOException {
        ExclusiveFileLock claim = claim(lock);
        try {
            if (!check.exists()) {
                action.run();
            }
        } finally {
            if (claim != null) {
                claim.close();
            }
        }
    }

    /**
     * Acquires the lock, or returns null if that fails. Two processes may then run the same build, which is slower but
     * safe.
     */
    private static @Nullable ExclusiveFileLock claim(Path lock) {
        long start = System.nanoTime();
        try {
            Files.createDirectories(lock.toAbsolutePath().getParent());
            Optional<ExclusiveFileLock> claim = ExclusiveFileLock.tryAcquire(lock);
            while (claim.isEmpty()
                    && System.nanoTime() - start < LOCK_TIMEOUT.toNanos()
                    && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(PAUSE_NANOS);
                claim = ExclusiveFileLock.tryAcquire(lock);
            }
            return claim.orElse(null);
        } catch (IOException e) { // The file belongs to another user, or the file system does not support locks.
            return null;
        }
    }
}
