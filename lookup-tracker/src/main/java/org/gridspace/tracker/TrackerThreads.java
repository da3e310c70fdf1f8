package org.gridspace.tracker;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.common.DaemonThreads;

/**
 * The twelve threads that serve a tracker's ports, however many members it has. The pools' queues need no bounds, because
 * each connection has at most one task in them. Thread-safe.
 */
final class TrackerThreads implements AutoCloseable {
    private static final String NAME = "gridspace-tracker-port";

    @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 applications use, has no replacement
    private final EventLoopGroup group = new NioEventLoopGroup(1, new DefaultThreadFactory(NAME, true));

    /** Reads and writes all connections, and runs the topics. */
    final EventLoop loop = group.next();

    /** Verifies certificates, so that a wave of new connections does not delay the calls on others. */
    final ExecutorService handshakes = pool("handshakes", 2);

    /** Reads changed registrations from the lookup service, in order. */
    final ExecutorService changes = pool("changes", 1);

    /** Answers HTTP requests, so that they delay no member. */
    final ExecutorService pages = pool("pages", 2);

    private final ExecutorService calls = pool("calls", 4);
    private final ExecutorService lenderCalls = pool("lender-calls", 2);

    private static ExecutorService pool(String job, int threads) {
        var pool = new ThreadPoolExecutor(
                threads,
                threads,
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(),
                DaemonThreads.numbered(NAME + "-" + job),
                new ThreadPoolExecutor.DiscardPolicy());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Returns the pool for the requests of a connection. Lenders have their own, so that they delay only each other. */
    Executor callsOf(Connections.Connection connection) {
        return connection.isLender() ? lenderCalls : calls;
    }

    /** Computes a result in a pool and passes it to the port's thread. A failure closes the connection. */
    <T> void offload(Executor pool, Connections.Connection connection, Callable<T> work, Consumer<T> then) {
        pool.execute(() -> {
            if (connection.channel.isActive()) {
                try {
                    T result = work.call();
                    resume(connection, () -> then.accept(result));
                } catch (Exception | StackOverflowError | OutOfMemoryError e) {
                    onLoop(() -> connection.close("a request has failed with " + e));
                }
            }
        });
    }

    /** Runs a step on the port's thread, unless the connection has ended in the meantime. */
    void resume(Connections.Connection connection, Runnable step) {
        onLoop(() -> {
            if (connection.channel.isActive()) {
                step.run();
            }
        });
    }

    /** Runs a task on the port's thread, unless the tracker has stopped. */
    void onLoop(Runnable task) {
        try {
            loop.execute(task);
        } catch (RejectedExecutionException e) {
            System.getLogger(TrackerThreads.class.getName()).log(Level.TRACE, "The tracker has stopped", e);
        }
    }

    /** Closes all sockets. Calls are not interrupted, because one may be writing the lookup service's log. */
    @Override
    public void close() {
        List.of(handshakes, changes, pages, calls, lenderCalls).forEach(ExecutorService::shutdown);
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(5, TimeUnit.SECONDS);
    }
}
