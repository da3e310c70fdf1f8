package org.gridspace.client.session;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;

/**
 * A connection to a space in the same process, which uses two lists instead of a socket. All mutable state is guarded
 * by the monitor. Requests are also passed to the space while the monitor is held, so that they keep their order;
 * nothing blocks while holding it.
 */
final class InProcessConnection implements Connection {
    private final InProcessSpace.ClientChannel line;

    @GuardedBy("this")
    private final List<Request> outgoing = new ArrayList<>();

    @GuardedBy("this")
    private List<Reply> incoming = new ArrayList<>();

    @GuardedBy("this")
    private boolean woken;

    @GuardedBy("this")
    private boolean closed;

    @GuardedBy("this")
    private long heardAtNanos = System.nanoTime();

    @GuardedBy("this")
    private long spokeAtNanos = heardAtNanos;

    /**
     * Connects to the space.
     *
     * @throws java.rmi.ConnectException if the space is closed
     */
    InProcessConnection(InProcessSpace space) throws IOException {
        this.line = space.connect(this::arrived);
    }

    /** Called by the space's thread. */
    private synchronized void arrived(Reply reply) {
        incoming.add(reply);
        heardAtNanos = System.nanoTime();
        notifyAll();
    }

    @Override
    public synchronized void add(Request request) {
        outgoing.add(request);
        spokeAtNanos = System.nanoTime();
    }

    @Override
    public synchronized void flush() {
        if (!outgoing.isEmpty() && !closed) {
            line.send(List.copyOf(outgoing));
            outgoing.clear();
        }
    }

    @Override
    public void flushSoon() {
        flush();
    }

    @Override
    public synchronized void awaitInput(long nanos) {
        flush();
        long start = System.nanoTime();
        long left = nanos;
        try {
            while (incoming.isEmpty() && !woken && !closed && left > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, left);
                left = nanos - (System.nanoTime() - start);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        woken = false;
    }

    @Override
    public void stopReading() {
        flush();
    }

    @Override
    public synchronized void wakeUp() {
        woken = true;
        notifyAll();
    }

    @Override
    public synchronized void receive() throws EOFException {
        if (closed) {
            throw new EOFException("the connection to the in-process space was closed");
        }
    }

    @Override
    public synchronized List<Reply> replies() {
        List<Reply> arrived = incoming;
        incoming = new ArrayList<>();
        return arrived;
    }

    @Override
    public synchronized long lastReceivedNanos() {
        return heardAtNanos;
    }

    @Override
    public synchronized long lastSentNanos() {
        return spokeAtNanos;
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    @Override
    public void dispose() {
        close();
        line.close();
    }
}
