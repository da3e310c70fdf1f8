package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.gridspace.sandbox.runtime.protocol.BadFrameException;
import org.gridspace.sandbox.runtime.protocol.Frame;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.vocabulary.Timeout;

/**
 * Tracks when a sandbox process was last known to be alive. While a task runs for more than a second, the process is
 * pinged about once a second and its main thread replies. Only one ping is outstanding at a time, so a process that has
 * stopped reading gets no more. Thread-safe.
 */
final class ProcessLivenessTracker {
    private static final long PING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long WRITE_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long silenceTimeoutNanos = Timeout.SANDBOX_SILENCE.nanos();
    private final FrameOutput out;
    private volatile long aliveNanos = System.nanoTime();
    private volatile long pingedNanos = aliveNanos;
    private volatile boolean outstanding;
    private volatile long writingSinceNanos;
    private volatile boolean writing;
    private long checkedNanos = aliveNanos; // confined to the watchdog, as is the next field
    private long silentNanos;

    /** @param out a dedicated frame writer on the stream that also carries the requests */
    ProcessLivenessTracker(FrameOutput out) {
        this.out = out;
    }

    /** Records that a frame was received from the process. */
    void beat() {
        aliveNanos = System.nanoTime();
    }

    /** Handles the reply to a ping. */
    void pong(Frame frame) throws BadFrameException {
        long number = frame.longNumber();
        frame.end();
        if (!outstanding || number != pingedNanos) {
            throw new BadFrameException("the sandbox process sent a ping reply without a matching ping");
        }
        outstanding = false;
    }

    /**
     * Returns whether a ping is due. Called by the watchdog, which must never block, so another thread sends the ping.
     */
    boolean isDue(long nowNanos) {
        return isDue(nowNanos, PING_INTERVAL_NANOS);
    }

    /** Like {@link #isDue(long)}, with another interval. */
    boolean isDue(long nowNanos, long intervalNanos) {
        return !outstanding && nowNanos - pingedNanos >= intervalNanos && nowNanos - aliveNanos >= intervalNanos;
    }

    /** Records that {@link #ping} is about to be called on another thread. Called by the watchdog. */
    void announce(long nowNanos) {
        pingedNanos = nowNanos;
        outstanding = true;
    }

    /** Sends the ping. If the pipe is full, blocks until the process reads or is killed. */
    void ping() {
        writingSinceNanos = System.nanoTime();
        writing = true;
        try {
            out.begin(FrameType.PING).longNumber(pingedNanos).send();
        } catch (IOException e) {
            outstanding = false; // the process is dead, which its caller will notice
        } finally {
            writing = false;
        }
    }

    /**
     * Returns whether writing a ping is blocked because the process does not read its pipe. A well-behaved process
     * always reads it.
     */
    boolean isStuck(long nowNanos) {
        return writing && nowNanos - writingSinceNanos >= WRITE_TIMEOUT_NANOS;
    }

    /**
     * Returns whether a ping has been unanswered for so long that the process must be suspended. Its task would keep
     * its locks and monitors for as long as that lasts. Called repeatedly by the watchdog. Long gaps between calls are
     * not counted, because the worker may have been suspended as well.
     */
    boolean isSilent(long nowNanos) {
        long since = Math.min(nowNanos - checkedNanos, PING_INTERVAL_NANOS);
        checkedNanos = nowNanos;
        silentNanos = outstanding ? silentNanos + since : 0;
        return silentNanos >= silenceTimeoutNanos;
    }

    /** Returns the wall-clock time at which the process was last known to be alive. */
    Instant last() {
        return Instant.now().minusNanos(System.nanoTime() - aliveNanos);
    }
}
