package org.gridspace.benchmarks.grid;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.common.DaemonThreads;

/**
 * Forwards TCP connections to a server, and delays all bytes by a fixed time in each direction. Like a long cable, it
 * adds latency but carries many messages at once. Thread-safe.
 */
final class DelayProxy implements AutoCloseable {
    private static final Logger LOG = System.getLogger(DelayProxy.class.getName());
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int MAX_CHUNKS_IN_TRANSIT = 4_096;

    private final InetSocketAddress server;
    private final long delayNanos;
    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** Bytes in transit. A chunk without bytes marks the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Chunk(byte[] bytes, long dueNanos) {}

    private DelayProxy(InetSocketAddress server, Duration delay) throws IOException {
        this.server = server;
        delayNanos = delay.toNanos();
        listener = new ServerSocket(0, 0, server.getAddress());
    }

    /** Starts a proxy that listens on a free port of the server's address. */
    static DelayProxy start(InetSocketAddress server, Duration delay) throws IOException {
        var proxy = new DelayProxy(server, delay);
        DaemonThreads.start("gridspace-delay-accept", proxy::accept);
        return proxy;
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept() {
        try {
            while (true) {
                connect(listener.accept());
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The delaying proxy accepts no more connections", e);
        }
    }

    private void connect(Socket client) {
        var upstream = new Socket();
        sockets.add(client);
        sockets.add(upstream);
        try {
            client.setTcpNoDelay(true);
            upstream.setTcpNoDelay(true);
            upstream.connect(server);
            var openDirections = new AtomicInteger(2);
            forward(client, upstream, openDirections);
            forward(upstream, client, openDirections);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The delaying proxy cannot connect to " + server, e);
            close(client);
            close(upstream);
        }
    }

    private void forward(Socket from, Socket to, AtomicInteger openDirections) {
        BlockingQueue<Chunk> inTransit = new ArrayBlockingQueue<>(MAX_CHUNKS_IN_TRANSIT);
        Thread reader = DaemonThreads.start("gridspace-delay-read", () -> receive(from, inTransit));
        DaemonThreads.start("gridspace-delay-write", () -> {
            if (!deliver(inTransit, to) || openDirections.decrementAndGet() == 0) {
                close(from);
                close(to);
                reader.interrupt();
            }
        });
    }

    private void receive(Socket from, BlockingQueue<Chunk> inTransit) {
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            int length;
            do {
                length = read(from, buffer);
                inTransit.put(new Chunk(Arrays.copyOf(buffer, length), System.nanoTime() + delayNanos));
            } while (length > 0);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the number of bytes read, or 0 if the connection has ended or failed. */
    private static int read(Socket from, byte[] buffer) {
        try {
            InputStream in = from.getInputStream();
            return Math.max(0, in.read(buffer));
        } catch (IOException e) {
            return 0;
        }
    }

    /** Writes each chunk when it is due, and returns whether the whole stream was delivered. */
    private static boolean deliver(BlockingQueue<Chunk> inTransit, Socket to) {
        try {
            OutputStream out = to.getOutputStream();
            while (true) {
                Chunk chunk = inTransit.take();
                while (chunk.dueNanos() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(chunk.dueNanos() - System.nanoTime());
                }
                if (chunk.bytes().length == 0) {
                    to.shutdownOutput();
                    return true;
                }
                out.write(chunk.bytes());
            }
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The delaying proxy cannot close a connection", e);
        }
    }

    /** Stops listening and closes all connections. */
    @Override
    public void close() throws IOException {
        listener.close();
        sockets.forEach(this::close);
    }
}
