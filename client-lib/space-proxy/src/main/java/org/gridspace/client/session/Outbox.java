package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.gridspace.wire.Request;
import org.gridspace.wire.RequestCodec;
import org.gridspace.wire.WireWriter;

/**
 * Buffers the outgoing requests of one connection and writes them in batches. A thread that flushes while no other
 * thread is writing becomes the writer, and also writes the requests that other threads add in the meantime. If the
 * socket buffer is full, the writer leaves the remaining bytes to the reading thread. Requests that find the buffer full
 * wait unencoded, so each buffer holds at most {@value #FULL_BYTES} bytes and one request. Thread-safe: the two buffers are
 * swapped under the lock, and writing happens outside the lock.
 */
final class Outbox {
    private static final int KEPT_CAPACITY = 64 << 10;
    private static final int FULL_BYTES = 1 << 20;
    /**
     * Maximum size of one write. For each thread that writes, the JDK keeps a direct buffer as large as its largest
     * write.
     */
    private static final int SLICE_BYTES = 64 << 10;

    private final ClientEnvironment environment;
    private final Transport transport;

    @GuardedBy("this")
    private WireWriter fillBuffer = new WireWriter(4096);

    /** The requests that follow those in the fill buffer. It is empty unless that buffer is full. */
    @GuardedBy("this")
    private final Queue<Request> waiting = new ArrayDeque<>();

    private WireWriter drainBuffer = new WireWriter(4096);
    private ByteBuffer unwritten = ByteBuffer.allocate(0);

    @GuardedBy("this")
    private boolean writing;
    /** Written under the lock. */
    private volatile boolean flushDeferred;

    private volatile long lastWriteNanos;
    private volatile long lastAddedNanos;

    Outbox(ClientEnvironment environment, Transport transport) {
        this.environment = environment;
        this.transport = transport;
        this.lastWriteNanos = environment.nanoTime();
        this.lastAddedNanos = lastWriteNanos;
    }

    /** Adds a request, to be sent by the next {@link #flush}. If this method throws, nothing has been added. */
    synchronized void add(Request request) {
        if (waiting.isEmpty() && fillBuffer.size() < FULL_BYTES) {
            RequestCodec.write(request, fillBuffer);
        } else {
            RequestCodec.write(request, new WireWriter(0)); // only the caller can be told that a request is invalid
            waiting.add(request);
        }
        lastAddedNanos = environment.nanoTime();
    }

    /** Returns whether a thread has promised to send the buffered requests. */
    boolean isFlushDeferred() {
        return flushDeferred;
    }

    /** Returns the time at which the last write started. */
    long lastWriteNanos() {
        return lastWriteNanos;
    }

    /** Returns the time at which a request was last added. */
    long lastAddedNanos() {
        return lastAddedNanos;
    }

    /**
     * Promises that the calling thread will call {@link #flushDeferredRequests} soon. Until then other threads only add
     * requests, which are then sent in one write.
     */
    synchronized void deferFlush() {
        flushDeferred = true;
    }

    /**
     * Ends the deferral that {@link #deferFlush} started and writes the buffered requests. Returns the same as
     * {@link #flush}.
     */
    boolean flushDeferredRequests() throws IOException {
        synchronized (this) {
            flushDeferred = false;
            if (writing || fillBuffer.size() == 0) {
                return true;
            }
            writing = true;
        }
        return resume();
    }

    /**
     * Writes the buffered requests, unless another thread will write them.
     *
     * @return false if the socket buffer is full; call {@link #resume} when the socket is writable again
     */
    boolean flush() throws IOException {
        synchronized (this) {
            if (writing || flushDeferred || fillBuffer.size() == 0) {
                return true;
            }
            writing = true;
        }
        return resume();
    }

    /** Continues writing after {@link #flush} or this method has returned false. */
    boolean resume() throws IOException {
        if (!unwritten.hasRemaining() && !transport.write(unwritten)) {
            return false; // the transport has accepted the last bytes but has not yet sent them
        }
        while (next()) {
            while (unwritten.hasRemaining()) {
                if (!writeSlice()) {
                    return false;
                }
            }
        }
        return true;
    }

    private boolean writeSlice() throws IOException {
        int end = unwritten.limit();
        unwritten.limit(Math.min(end, unwritten.position() + SLICE_BYTES));
        try {
            return transport.write(unwritten);
        } finally {
            unwritten.limit(end);
        }
    }

    /**
     * Swaps the buffers if the current batch is completely written.
     *
     * @return false if there is nothing left to write, in which case the calling thread is no longer the writer
     */
    private synchronized boolean next() {
        if (unwritten.hasRemaining()) {
            return true;
        }
        if (fillBuffer.size() == 0) {
            writing = false;
            return false;
        }
        WireWriter full = fillBuffer;
        fillBuffer = drainBuffer;
        fillBuffer.reset(KEPT_CAPACITY);
        drainBuffer = full;
        lastWriteNanos = environment.nanoTime();
        unwritten = full.view();
        while (fillBuffer.size() < FULL_BYTES && !waiting.isEmpty()) {
            RequestCodec.write(waiting.element(), fillBuffer);
            waiting.remove();
        }
        return true;
    }
}
