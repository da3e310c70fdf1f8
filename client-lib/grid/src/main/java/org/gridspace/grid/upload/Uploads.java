package org.gridspace.grid.upload;

import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.gridspace.failure.GridUnavailable;
import org.jspecify.annotations.Nullable;

/** Runs the uploads that a submission performs on the caller's thread. Stateless. */
public final class Uploads {
    private Uploads() {}

    /**
     * Runs an upload even if the thread's interrupt status is set, because a thread pool also accepts the tasks of such
     * a thread. The status is preserved.
     *
     * @throws RejectedExecutionException if the thread is interrupted during the upload
     */
    public static <T extends @Nullable Object> T run(Supplier<T> upload) {
        boolean wasInterrupted = Thread.interrupted();
        try {
            return upload.get();
        } catch (GridUnavailable e) {
            if (Thread.currentThread().isInterrupted()) {
                throw new RejectedExecutionException("interrupted while uploading data; nothing was submitted", e);
            }
            throw e;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
