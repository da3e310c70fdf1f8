package org.gridspace.client.piece;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.gridspace.client.session.PieceLine;
import org.jspecify.annotations.Nullable;

/** A line that is made anew when it breaks: while another host takes over, for instance. Confined to one thread. */
final class PatientLine implements AutoCloseable {
    /** As long as a transfer's trouble may last if nobody says otherwise. It begins when a line is found broken, however long that took. */
    static final LongPredicate HALF_A_MINUTE = troubledNanos -> troubledNanos < TimeUnit.SECONDS.toNanos(30);

    private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** A pause is this part of the time since the trouble began. */
    private static final int PAUSE_PART = 4;

    private final IdleLines lines;
    private final Pauses time;
    private final LongPredicate goesOn;
    private @Nullable PieceLine line;

    /** @param goesOn whether to try again after so many nanoseconds of trouble; 0 when it begins */
    PatientLine(IdleLines lines, Pauses time, LongPredicate goesOn) {
        this.lines = lines;
        this.time = time;
        this.goesOn = goesOn;
    }

    /** What may be done again from the beginning, on another line. */
    @FunctionalInterface
    interface Work<T> {
        T on(PieceLine line) throws IOException;
    }

    <T> T attempt(Work<T> work) throws IOException {
        long troubledSince = 0;
        for (boolean troubled = false; ; troubled = true) {
            try {
                return work.on(connected());
            } catch (ProtocolException e) {
                throw e;
            } catch (IOException e) {
                if (e instanceof PieceLine.Refused refused && !refused.isForNow()) {
                    throw new NotStored(e);
                }
                if (e instanceof InterruptedIOException && !(e instanceof SocketTimeoutException)) {
                    throw e;
                }
                long now = time.nanoTime();
                troubledSince = troubled ? troubledSince : now;
                beginAnew(e, now - troubledSince);
            }
        }
    }

    /** As {@link #attempt}, of something that must not happen twice: if the line breaks before the answer, nobody knows whether it has happened. */
    <T> T attemptOnce(Work<T> work) throws IOException {
        return work.on(attempt(now -> now));
    }

    private PieceLine connected() throws IOException {
        PieceLine now = line;
        if (now == null) {
            now = lines.take();
            line = now;
        }
        return now;
    }

    private void beginAnew(IOException problem, long troubledNanos) throws IOException {
        if (line != null) {
            line.close();
            line = null;
            lines.forget();
        }
        if (lines.isClosed() || !goesOn.test(troubledNanos)) {
            throw problem;
        }
        time.pause(Math.max(SHORTEST_PAUSE_NANOS, Math.min(LONGEST_PAUSE_NANOS, troubledNanos / PAUSE_PART)));
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while the space was out of reach");
        }
    }

    @Override
    public void close() {
        if (line != null) {
            lines.giveBack(line);
            line = null;
        }
    }
}
