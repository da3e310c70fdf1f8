package org.gridspace.client.chunk;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ProtocolException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.gridspace.client.session.ChunkConnection;
import org.jspecify.annotations.Nullable;

/**
 * A connection for chunk transfers that reconnects and retries when it breaks, for example while another host takes
 * over. Confined to one thread.
 */
final class ReconnectingChannel implements AutoCloseable {
    /**
     * The default retry policy: keep trying for 30 s, counted from when the failure is detected, however long detection
     * took.
     */
    static final LongPredicate RETRY_FOR_30_SECONDS = outageNanos -> outageNanos < TimeUnit.SECONDS.toNanos(30);

    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** The pause before a retry is the duration of the outage so far divided by this number. */
    private static final int PAUSE_DIVISOR = 4;

    private final ChunkConnectionPool pool;
    private final RetryClock time;
    private final LongPredicate shouldRetry;
    private @Nullable ChunkConnection line;

    /**
     * Creates a channel that connects on first use.
     *
     * @param shouldRetry decides whether to retry, given the duration of the outage in nanoseconds (0 at first)
     */
    ReconnectingChannel(ChunkConnectionPool pool, RetryClock time, LongPredicate shouldRetry) {
        this.pool = pool;
        this.time = time;
        this.shouldRetry = shouldRetry;
    }

    /** An operation that can be restarted from the beginning on another connection. */
    @FunctionalInterface
    interface Operation<T> {
        T on(ChunkConnection line) throws IOException;
    }

    <T> T attempt(Operation<T> work) throws IOException {
        long outageStart = 0;
        for (boolean failedBefore = false; ; failedBefore = true) {
            try {
                return work.on(connected());
            } catch (ProtocolException e) {
                throw e;
            } catch (IOException e) {
                if (e instanceof ChunkConnection.Refused refused && !refused.isForNow()) {
                    throw new ChunkRejectedException(e);
                }
                if (e instanceof InterruptedIOException && !(e instanceof SocketTimeoutException)) {
                    throw e;
                }
                long now = time.nanoTime();
                outageStart = failedBefore ? outageStart : now;
                prepareRetry(e, now - outageStart);
            }
        }
    }

    /**
     * Like {@link #attempt}, for an operation that must not run twice; only connecting is retried. If the connection
     * breaks before the reply arrives, the outcome is unknown.
     */
    <T> T attemptOnce(Operation<T> work) throws IOException {
        return work.on(attempt(now -> now));
    }

    private ChunkConnection connected() throws IOException {
        ChunkConnection now = line;
        if (now == null) {
            now = pool.take();
            line = now;
        }
        return now;
    }

    private void prepareRetry(IOException problem, long outageNanos) throws IOException {
        if (line != null) {
            line.close();
            line = null;
            pool.closeIdle();
        }
        if (pool.isClosed() || !shouldRetry.test(outageNanos)) {
            throw problem;
        }
        time.pause(Math.max(MIN_PAUSE_NANOS, Math.min(MAX_PAUSE_NANOS, outageNanos / PAUSE_DIVISOR)));
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("interrupted while waiting for the space to become reachable");
        }
    }

    @Override
    public void close() {
        if (line != null) {
            pool.release(line);
            line = null;
        }
    }
}
