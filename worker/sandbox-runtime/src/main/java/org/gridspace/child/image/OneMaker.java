package org.gridspace.child.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.disk.FileClaim;
import org.jspecify.annotations.Nullable;

/**
 * Lets one program of this machine make what others need at the same time, too: many workers start together on a new one, and an image takes a processor and half a gigabyte for some seconds. No state.
 */
final class OneMaker {
    /** Who makes it may have been stopped. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    private OneMaker() {}

    /** Makes something. */
    interface Making {
        /** Does it. */
        void run() throws IOException;
    }

    /** Whether something is there. */
    interface Look {
        /** Looks for it. */
        boolean isThere() throws IOException;
    }

    /**
     * Makes something, unless that has been done when it's this program's turn.
     *
     * @param lock a file that whoever makes it has meanwhile
     */
    static void make(Path lock, Look look, Making making) throws IOException {
        FileClaim claim = claim(lock);
        try {
            if (!look.isThere()) {
                making.run();
            }
        } finally {
            if (claim != null) {
                claim.close();
            }
        }
    }

    /** Null if it can't be had: then two may do the same, which is only slower. */
    private static @Nullable FileClaim claim(Path lock) {
        long start = System.nanoTime();
        try {
            Files.createDirectories(lock.toAbsolutePath().getParent());
            Optional<FileClaim> claim = FileClaim.of(lock);
            while (claim.isEmpty()
                    && System.nanoTime() - start < PATIENCE.toNanos()
                    && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(PAUSE_NANOS);
                claim = FileClaim.of(lock);
            }
            return claim.orElse(null);
        } catch (IOException e) { // another user's, or a file system without locks
            return null;
        }
    }
}
