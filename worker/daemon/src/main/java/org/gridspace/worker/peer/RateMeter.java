package org.gridspace.worker.peer;

import java.util.concurrent.TimeUnit;

/** Measures a download rate over consecutive windows of the time in which data is expected. Not thread-safe. */
final class RateMeter {
    static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private long windowBytes;
    private long windowNanos;
    private double lastBytesPerNano = Double.NaN;

    void addBytes(long bytes) {
        windowBytes += bytes;
    }

    void addTime(long nanos) {
        windowNanos += nanos;
        if (windowNanos >= WINDOW_NANOS) {
            lastBytesPerNano = (double) windowBytes / windowNanos;
            windowBytes = 0;
            windowNanos = 0;
        }
    }

    /** Returns whether a window has been completed. */
    boolean isKnown() {
        return !Double.isNaN(lastBytesPerNano);
    }

    /** Returns the rate of the last window, unless the current window has already exceeded it. */
    double bytesPerNano() {
        return Math.max(isKnown() ? lastBytesPerNano : 0, (double) windowBytes / WINDOW_NANOS);
    }
}
