package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.gridspace.child.protocol.BadFrame;
import org.gridspace.child.protocol.Frame;
import org.gridspace.child.protocol.FrameOutput;
import org.gridspace.child.protocol.FrameType;
import org.gridspace.vocabulary.Timeout;

/**
 * When a child last showed itself alive. While a task runs for longer than a second, its child is pinged about every
 * second and its main thread answers. There's one ping at a time, so one that has stopped reading is sent no more.
 * Thread-safe.
 */
final class Heartbeat {
    private static final long EVERY_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MOST_WRITING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long mostSilentNanos = Timeout.SANDBOX_SILENCE.nanos();
    private final FrameOutput out;
    private volatile long aliveNanos = System.nanoTime();
    private volatile long pingedNanos = aliveNanos;
    private volatile boolean outstanding;
    private volatile long writingSinceNanos;
    private volatile boolean writing;
    private long lookedNanos = aliveNanos; // confined to the watch, as the next
    private long silentNanos;

    /** @param out of its own, on the stream that the requests go to */
    Heartbeat(FrameOutput out) {
        this.out = out;
    }

    /** The child said something. */
    void beat() {
        aliveNanos = System.nanoTime();
    }

    /** The child answers a ping. */
    void pong(Frame frame) throws BadFrame {
        long number = frame.bigNumber();
        frame.end();
        if (!outstanding || number != pingedNanos) {
            throw new BadFrame("an answer to no ping");
        }
        outstanding = false;
    }

    /** Called by the watch, which must never wait: whether it is time for a ping, to be sent by another thread. */
    boolean isDue(long nowNanos) {
        return !outstanding && nowNanos - pingedNanos >= EVERY_NANOS && nowNanos - aliveNanos >= EVERY_NANOS;
    }

    /** Called by the watch: {@link #ping} will follow on another thread. */
    void announce(long nowNanos) {
        pingedNanos = nowNanos;
        outstanding = true;
    }

    /** Sends the ping. Waits if the child has filled its pipe, until it reads or is killed. */
    void ping() {
        writingSinceNanos = System.nanoTime();
        writing = true;
        try {
            out.begin(FrameType.PING).bigNumber(pingedNanos).send();
        } catch (IOException e) {
            outstanding = false; // it is dead, which its caller finds out
        } finally {
            writing = false;
        }
    }

    /** Whether a ping can't even be written, as the child doesn't read its pipe. An honest child always does. */
    boolean isStuck(long nowNanos) {
        return writing && nowNanos - writingSinceNanos >= MOST_WRITING_NANOS;
    }

    /**
     * Called by the watch, again and again: whether a ping has had no answer for so long that the child must be stopped. What its task has of locks and monitors would be its own for as long. Time in which
     * nobody looked doesn't count, as this process may have been stopped, too.
     */
    boolean isSilent(long nowNanos) {
        long since = Math.min(nowNanos - lookedNanos, EVERY_NANOS);
        lookedNanos = nowNanos;
        silentNanos = outstanding ? silentNanos + since : 0;
        return silentNanos >= mostSilentNanos;
    }

    /** When it was last alive, by the clock. */
    Instant last() {
        return Instant.now().minusNanos(System.nanoTime() - aliveNanos);
    }
}
