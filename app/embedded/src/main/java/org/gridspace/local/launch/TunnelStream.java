package org.gridspace.local.launch;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Sockets;
import org.jspecify.annotations.Nullable;

/** One end of a connection in a {@link Tunnel}. It has one thread for each direction. Thread-safe. */
final class TunnelStream {
    private static final int FRAME_BYTES = 64 << 10;

    private final Tunnel tunnel;
    private final int id;
    private final Runnable onEnd;
    private final StreamWindow window = new StreamWindow(System::nanoTime);
    private final BlockingQueue<byte[]> received = new LinkedBlockingQueue<>(); // an empty array is the end
    private final AtomicInteger uncredited = new AtomicInteger();
    private final AtomicInteger openDirections = new AtomicInteger(2);
    private volatile @Nullable Socket socket;
    private volatile boolean isAborted;

    TunnelStream(Tunnel tunnel, int id, Runnable onEnd) {
        this.tunnel = tunnel;
        this.id = id;
        this.onEnd = onEnd;
    }

    /** Starts both directions. If there is no connection, the other side sees its own one end. */
    void start(Callable<Socket> connect) {
        DaemonThreads.start("gridspace-tunnel-in", () -> {
            Socket connected = connect(connect);
            DaemonThreads.start("gridspace-tunnel-out", () -> sendAll(connected));
            deliverAll(connected);
        });
    }

    private Socket connect(Callable<Socket> connect) {
        Socket connected = new Socket(); // unconnected, so that reading and writing fail
        try {
            connected = connect.call();
            connected.setTcpNoDelay(true);
        } catch (Exception e) {
            Sockets.closeQuietly(connected);
        }
        socket = connected;
        if (isAborted) {
            Sockets.closeQuietly(connected);
        }
        return connected;
    }

    /** Accepts bytes from the other side, or its end if there are none. Does not block. */
    void receive(byte[] bytes) throws IOException {
        if (uncredited.addAndGet(bytes.length) > StreamWindow.MAX_BYTES) {
            throw new IOException("the other side has sent more than its window allows");
        }
        received.add(bytes);
    }

    void credit(int bytes) {
        window.credit(bytes);
    }

    private void sendAll(Socket from) {
        var frame = new byte[Tunnel.HEADER_BYTES + FRAME_BYTES];
        try {
            for (int count = read(from, frame); count >= 0; count = read(from, frame)) {
                window.sent(count);
                tunnel.send(Tunnel.DATA, id, frame, count);
            }
            tunnel.send(Tunnel.END, id, 0);
        } catch (IOException | InterruptedException e) {
            abort();
        }
        directionEnded(from);
    }

    private int read(Socket from, byte[] frame) throws InterruptedException {
        int room = Math.min(FRAME_BYTES, window.awaitRoom());
        try {
            InputStream bytes = from.getInputStream();
            return bytes.read(frame, Tunnel.HEADER_BYTES, room);
        } catch (IOException e) {
            return -1;
        }
    }

    private void deliverAll(Socket to) {
        int delivered = 0;
        try {
            for (byte[] bytes = received.take(); bytes.length > 0; bytes = received.take()) {
                deliver(to, bytes);
                delivered += bytes.length;
                if (delivered >= StreamWindow.CREDIT_BYTES) {
                    uncredited.addAndGet(-delivered);
                    tunnel.send(Tunnel.CREDIT, id, delivered);
                    delivered = 0;
                }
            }
        } catch (IOException | InterruptedException e) {
            abort();
        }
        try {
            to.shutdownOutput();
        } catch (IOException e) {
            Sockets.closeQuietly(to);
        }
        directionEnded(to);
    }

    /** Discards what a failed socket does not take, so that the other side never waits for credit. */
    private static void deliver(Socket to, byte[] bytes) {
        try {
            to.getOutputStream().write(bytes);
        } catch (IOException e) {
            Sockets.closeQuietly(to);
        }
    }

    private void directionEnded(Socket connected) {
        if (openDirections.decrementAndGet() == 0) {
            Sockets.closeQuietly(connected);
            onEnd.run();
        }
    }

    /** Ends both directions, because the tunnel has ended. */
    void abort() {
        isAborted = true;
        Socket connected = socket;
        if (connected != null) {
            Sockets.closeQuietly(connected);
        }
        received.add(new byte[0]);
        window.credit(Integer.MAX_VALUE);
    }
}
