package org.gridspace.client.chunk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.session.ChunkConnection;

/**
 * Pools idle connections for chunk transfers, so that a program that stores thousands of blobs does not have to connect
 * for each one. Thread-safe.
 */
final class ChunkConnectionPool {
    private static final int MAX_IDLE = 4;
    /** Half of the time after which a host closes an idle connection. */
    private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final BlobClient.Connector opening;
    private final RetryClock time;

    @GuardedBy("this")
    private final Deque<IdleConnection> idle = new ArrayDeque<>();

    @GuardedBy("this")
    private boolean closed;

    private record IdleConnection(ChunkConnection line, long sinceNanos) {}

    ChunkConnectionPool(BlobClient.Connector opening, RetryClock time) {
        this.opening = opening;
        this.time = time;
    }

    ChunkConnection take() throws IOException {
        long now = time.nanoTime();
        synchronized (this) {
            if (closed) {
                throw new IOException("cannot transfer data to or from the space, because the client is closed");
            }
            for (IdleConnection last = idle.pollLast(); last != null; last = idle.pollLast()) {
                if (now - last.sinceNanos < MAX_IDLE_NANOS) {
                    return last.line;
                }
                last.line.close();
            }
        }
        return opening.open();
    }

    synchronized void release(ChunkConnection line) {
        if (closed || !line.isIdle() || idle.size() == MAX_IDLE) {
            line.close();
        } else {
            idle.addLast(new IdleConnection(line, time.nanoTime()));
        }
    }

    /**
     * Closes all idle connections. Called after a connection has failed, because the others probably use the same host.
     */
    synchronized void closeIdle() {
        idle.forEach(each -> each.line.close());
        idle.clear();
    }

    synchronized boolean isClosed() {
        return closed;
    }

    synchronized void close() {
        closed = true;
        closeIdle();
    }
}
