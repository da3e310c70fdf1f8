package org.gridspace.grid.upload;

import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.gridspace.vocabulary.Timeout;

/**
 * Lets a running job wait while the disk of its space's host is full. Only the thread that uploads is blocked, so the
 * job's other tasks continue. Thread-safe.
 */
public final class FullDiskWait {
    private static final long PAUSE_MILLIS = 500;

    private final BooleanSupplier isJobRunning;
    private final Consumer<String> out;
    private final long limitNanos;

    /**
     * @param isJobRunning whether the job has work that a failure would lose
     * @param out prints a line for the user
     */
    public FullDiskWait(BooleanSupplier isJobRunning, Consumer<String> out, long limitNanos) {
        this.isJobRunning = isJobRunning;
        this.out = out;
        this.limitNanos = limitNanos;
    }

    /**
     * Waits after a rejected upload until the disk is no longer full. Returns whether to upload again.
     *
     * @param isFull whether the host rejects even a few bytes; if not, the upload was probably too large
     * @param rejections the number of times that this upload has been rejected
     */
    boolean await(BooleanSupplier isFull, String reason, int rejections, long startNanos)
            throws InterruptedIOException {
        boolean hasWaited = false;
        while (isJobRunning.getAsBoolean() && System.nanoTime() - startNanos < limitNanos) {
            if (!isFull.getAsBoolean()) {
                return hasWaited || rejections == 1; // the disk may have been freed just after the rejection
            }
            if (!hasWaited) {
                out.accept("Waiting for disk space: " + reason + ". The job continues when space has been freed ("
                        + Timeout.SPACE_OUTAGE.property() + " limits the wait)");
                hasWaited = true;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for disk space");
            }
        }
        return false;
    }
}
