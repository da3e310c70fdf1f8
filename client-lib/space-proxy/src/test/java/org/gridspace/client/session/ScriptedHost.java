package org.gridspace.client.session;

import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.gridspace.wire.ChunkRequest;
import org.gridspace.wire.Reply;
import org.gridspace.wire.Request;
import org.jspecify.annotations.Nullable;

/**
 * A fake chunk host that replies as a test's script specifies. It uses no network, and waiting for it only advances a
 * fake clock. Confined to one thread.
 */
public final class ScriptedHost {
    private final AtomicLong nowNanos;
    private final Function<ChunkRequest, @Nullable Reply> script;
    private final List<ChunkRequest> heard = new ArrayList<>();
    private boolean broken;

    /**
     * @param script computes the reply to each request; returning null makes the client wait, and throwing
     *     {@link IllegalStateException} closes the connection
     */
    public ScriptedHost(AtomicLong nowNanos, Function<ChunkRequest, @Nullable Reply> script) {
        this.nowNanos = nowNanos;
        this.script = script;
    }

    /** Returns the requests that this host has received. */
    public List<ChunkRequest> heard() {
        return heard;
    }

    /** Opens a new client connection to this host. */
    public ChunkConnection connect() {
        var machine = new ClientEnvironment() {
            @Override
            public long nanoTime() {
                return nowNanos.get();
            }
        };
        return new ChunkConnection(machine, new Endpoint("scripted", 1, new UUID(1, 2), "s"), new Line(), false);
    }

    private final class Line implements Connection {
        private final List<Reply> replies = new ArrayList<>();

        @Override
        public void add(Request request) {
            heard.add((ChunkRequest) request);
            try {
                Reply reply = script.apply((ChunkRequest) request);
                if (reply != null) {
                    replies.add(reply);
                }
            } catch (IllegalStateException e) {
                broken = true;
            }
        }

        @Override
        public void awaitInput(long nanos) {
            nowNanos.addAndGet(nanos);
        }

        @Override
        public void receive() throws IOException {
            if (broken) {
                throw new EOFException("the space closed the connection");
            }
        }

        @Override
        public List<Reply> replies() {
            List<Reply> now = List.copyOf(replies);
            replies.clear();
            return now;
        }

        @Override
        public long lastReceivedNanos() {
            return Long.MIN_VALUE / 2;
        }

        @Override
        public long lastSentNanos() {
            return 0;
        }

        @Override
        public void flush() {}

        @Override
        public void flushSoon() {}

        @Override
        public void stopReading() {}

        @Override
        public void wakeUp() {}

        @Override
        public void close() {}

        @Override
        public void dispose() {}
    }
}
