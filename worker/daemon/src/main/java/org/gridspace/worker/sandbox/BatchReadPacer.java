package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/**
 * Lets the values of very short tasks accumulate in the pipe from a sandbox process. A thread that is blocked on the pipe
 * is woken for each value, which costs both processes more than such a task does. The values are safe in the pipe even
 * if the process dies. Confined to the thread that reads one batch.
 */
final class BatchReadPacer {
    private static final long MAX_PAUSE_NANOS = 1_000_000;

    /** The operating system would extend a shorter pause. */
    private static final long MIN_PAUSE_NANOS = 50_000;

    /** A pause is worthwhile only if at least this many values arrive during it. */
    private static final int MIN_VALUES = 4;

    /** Half of a pipe's capacity on Linux. The process would block on a full pipe. */
    private static final int MAX_PIPE_BYTES = 32 << 10;

    /** The length, the type and the run time that precede each value. */
    private static final int HEADER_BYTES = Integer.BYTES + 1 + Long.BYTES;

    private final InputStream pipe;
    private final LongConsumer pause;
    private long taskNanos = Long.MAX_VALUE;
    private int frameBytes = HEADER_BYTES;
    private int availableBytes; // avoids a system call for each value

    /** @param pause blocks for the given number of nanoseconds */
    BatchReadPacer(InputStream pipe, LongConsumer pause) {
        this.pipe = pipe;
        this.pause = pause;
    }

    /** Records a value that has been read, and the run time that the untrusted process has reported for its task. */
    void onValue(long nanos, int valueBytes) {
        taskNanos = Math.max(0, nanos);
        frameBytes = HEADER_BYTES + valueBytes;
        availableBytes = Math.max(0, availableBytes - frameBytes);
    }

    /** Pauses if the pipe is empty and several of the {@code left} tasks are expected to finish meanwhile. */
    void beforeRead(int left) throws IOException {
        if (availableBytes > 0 || taskNanos > MAX_PAUSE_NANOS / MIN_VALUES) {
            return;
        }
        int values = Math.min(left, MAX_PIPE_BYTES / frameBytes);
        long nanos = Math.min(MAX_PAUSE_NANOS, values * taskNanos);
        if (values >= MIN_VALUES && nanos >= MIN_PAUSE_NANOS) {
            availableBytes = pipe.available();
            if (availableBytes == 0) {
                pause.accept(nanos);
            }
        }
    }
}
