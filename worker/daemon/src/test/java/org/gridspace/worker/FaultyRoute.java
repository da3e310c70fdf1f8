package org.gridspace.worker;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.client.SpaceAddress;
import org.gridspace.common.DaemonThreads;

/** An address on the loopback interface that forwards to a space, and that a test can cut off. */
public final class FaultyRoute implements AutoCloseable {
    private final SpaceAddress target;
    private final ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final AtomicLong bytesLeft = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong forwardedBytes = new AtomicLong();
    private volatile State state = State.OPEN;

    public enum State {
        OPEN,
        /** Closes every connection. */
        REFUSING,
        /** Keeps connections open, and discards their data. */
        SILENT
    }

    public FaultyRoute(SpaceAddress target) throws IOException {
        this.target = target;
        DaemonThreads.start("route", this::accept);
    }

    public SpaceAddress address() {
        return new SpaceAddress(target.host(), listening.getLocalPort(), target.spaceId(), target.name());
    }

    /** Returns the number of bytes that have passed in both directions. */
    public long forwardedBytes() {
        return forwardedBytes.get();
    }

    public void set(State next) {
        state = next;
        if (next == State.REFUSING) {
            sockets.forEach(this::close);
        }
    }

    /** Starts refusing as soon as the space has sent the given number of further bytes. */
    public void refuseAfterSending(long bytes) {
        bytesLeft.set(bytes);
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listening.accept();
                var server = new Socket(target.host(), target.port());
                sockets.addAll(List.of(client, server));
                DaemonThreads.start("route", () -> forward(client, server, false));
                DaemonThreads.start("route", () -> forward(server, client, true));
            }
        } catch (IOException closed) {
            sockets.forEach(this::close);
        }
    }

    private void forward(Socket from, Socket to, boolean isFromSpace) {
        byte[] bytes = new byte[1 << 16];
        try {
            to.setTcpNoDelay(true);
            for (int count = 0;
                    count >= 0 && state != State.REFUSING;
                    count = from.getInputStream().read(bytes)) {
                if (isFromSpace && bytesLeft.addAndGet(-count) < 0) {
                    set(State.REFUSING);
                } else if (state == State.OPEN) {
                    forwardedBytes.addAndGet(count);
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
        } catch (IOException closed) {
            // the other direction has ended
        }
        close(from);
        close(to);
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // nothing is left to release
        }
    }

    @Override
    public void close() throws IOException {
        listening.close();
        set(State.REFUSING);
    }
}
