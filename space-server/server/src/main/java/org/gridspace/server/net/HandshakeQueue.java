package org.gridspace.server.net;

import io.netty.channel.Channel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.Executor;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Runs the computations of TLS handshakes, which take milliseconds and must not block a space's event loop, on one thread.
 *
 * <p>Handshakes that have begun go first, and then the newest ones. In arrival order, a long queue would spend all its
 * time on clients that give up before their handshakes end, and their retries would keep the queue long. Thread-safe.
 */
final class HandshakeQueue implements AutoCloseable {
    private final AtomicLong arrivals = new AtomicLong();
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            1,
            1,
            30,
            TimeUnit.SECONDS,
            new PriorityBlockingQueue<>(),
            new DefaultThreadFactory("gridspace-handshakes", true));

    /** One computation. The lowest rank runs first. */
    private record Step(long rank, Runnable work) implements Runnable, Comparable<Step> {
        @Override
        public void run() {
            work.run();
        }

        @Override
        public int compareTo(Step other) {
            return Long.compare(rank, other.rank);
        }
    }

    HandshakeQueue() {
        thread.allowCoreThreadTimeOut(true);
    }

    /** Returns the executor for one connection, whose steps must not overlap. Closing the channel drops a waiting step. */
    Executor executorFor(Channel channel) {
        var handshake = new Handshake(channel);
        channel.closeFuture().addListener(closed -> handshake.dropIfClosed());
        return handshake;
    }

    private final class Handshake implements Executor {
        private final Channel channel;
        private @Nullable Step latest; // guarded by this

        Handshake(Channel channel) {
            this.channel = channel;
        }

        @Override
        public synchronized void execute(Runnable work) {
            long arrival = arrivals.incrementAndGet();
            latest = new Step(latest == null ? -arrival : Long.MIN_VALUE + arrival, work);
            thread.execute(latest);
            dropIfClosed();
        }

        synchronized void dropIfClosed() {
            if (latest != null && !channel.isOpen()) {
                thread.remove(latest);
            }
        }
    }

    @Override
    public void close() {
        thread.shutdownNow();
    }
}
