package org.gridspace.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A TCP proxy that cuts each connection after a random number of bytes in either direction, even in the middle of a
 * frame. It can also cut all connections on demand.
 */
public final class CuttingProxy implements AutoCloseable {
    private final ServerSocket listening;
    private final SpaceAddress target;
    private final Random random;
    private final Set<Link> links = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger cuts = new AtomicInteger();
    private volatile long meanBytes;
    private volatile boolean refusing;
    private volatile boolean silent;
    private volatile long replyDelayNanos;

    /** Creates a proxy that cuts connections after {@code meanBytes} bytes on average, or never if it is 0. */
    public CuttingProxy(SpaceAddress target, long seed, long meanBytes) throws IOException {
        this.target = target;
        this.random = new Random(seed);
        this.meanBytes = meanBytes;
        this.listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        threads.submit(this::accept);
    }

    /** Returns the address at which the target is reached through this proxy. */
    public SpaceAddress address() {
        return new SpaceAddress(
                listening.getInetAddress().getHostAddress(), listening.getLocalPort(), target.spaceId(), target.name());
    }

    public int cuts() {
        return cuts.get();
    }

    /** Cuts every connection now. */
    public void cutAll() {
        links.forEach(Link::cut);
    }

    /** Sets whether connections are refused. Refusing also cuts the existing connections. */
    public void refuse(boolean refuse) {
        refusing = refuse;
        if (refuse) {
            cutAll();
        }
    }

    /** Stops cutting connections at random. */
    public void stopCutting() {
        meanBytes = 0;
        links.forEach(link -> link.budget.set(Long.MAX_VALUE));
    }

    /** Stops forwarding data, but keeps connections open and accepts new ones. */
    public void fallSilent() {
        silent = true;
    }

    /** Holds each reply of the target back for the given time, and then forwards it with those that have arrived meanwhile. */
    public void delayReplies(Duration delay) {
        replyDelayNanos = delay.toNanos();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listening.accept();
                if (refusing) {
                    client.close();
                } else {
                    connect(client);
                }
            }
        } catch (IOException closed) {
            cutAll();
        }
    }

    private void connect(Socket client) throws IOException {
        var server = new Socket();
        server.connect(new InetSocketAddress(target.host(), target.port()));
        long budget = meanBytes == 0 ? Long.MAX_VALUE : 1 + (long) (random.nextDouble() * 2 * meanBytes);
        var link = new Link(client, server, new AtomicLong(budget), random.nextBoolean());
        links.add(link);
        if (refusing) {
            link.cut();
        }
        threads.submit(() -> link.pump(client, server));
        threads.submit(() -> link.pump(server, client));
    }

    @Override
    public void close() throws IOException {
        listening.close();
        cutAll();
        threads.shutdownNow();
    }

    private final class Link {
        private final Socket client;
        private final Socket server;
        private final AtomicLong budget;
        private final boolean abruptly;

        Link(Socket client, Socket server, AtomicLong budget, boolean abruptly) {
            this.client = client;
            this.server = server;
            this.budget = budget;
            this.abruptly = abruptly;
        }

        void pump(Socket from, Socket to) {
            try {
                from.setTcpNoDelay(true);
                InputStream in = from.getInputStream();
                OutputStream out = to.getOutputStream();
                byte[] bytes = new byte[8192];
                for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                    if (silent) {
                        continue;
                    }
                    if (from == server && replyDelayNanos > 0) {
                        LockSupport.parkNanos(replyDelayNanos);
                        length += in.readNBytes(bytes, length, Math.min(in.available(), bytes.length - length));
                    }
                    long left = budget.addAndGet(-length);
                    out.write(bytes, 0, (int) (left >= 0 ? length : Math.max(0, length + left)));
                    if (left < 0) {
                        break;
                    }
                }
            } catch (IOException broken) {
                // one side has closed the connection
            }
            cut();
        }

        void cut() {
            if (links.remove(this)) {
                cuts.incrementAndGet();
                close(client);
                close(server);
            }
        }

        private void close(Socket socket) {
            try {
                if (abruptly) {
                    socket.setSoLinger(true, 0);
                }
                socket.close();
            } catch (IOException e) {
                // already closed
            }
        }
    }
}
