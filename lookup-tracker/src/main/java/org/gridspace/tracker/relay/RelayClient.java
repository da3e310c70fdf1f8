package org.gridspace.tracker.relay;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.gridspace.common.Backoff;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a host's control connection to a relay and reconnects whenever it fails. Stops by itself if a relay finds
 * that the host is directly reachable. Thread-safe; uses one thread, plus two for each client connection that it
 * forwards.
 */
public final class RelayClient implements AutoCloseable {
    private static final Logger LOG = System.getLogger(RelayClient.class.getName());
    private static final int CONNECT_MILLIS = 2_000;
    private static final Backoff PAUSE_SECONDS = new Backoff(1, 16);

    private final Identity identity;
    private final HostPort own;
    private final boolean isNeeded;
    private final Supplier<List<HostPort>> relays;
    private final Consumer<HostPort> reachedAt;
    private final SocketForwarder forwarder = new SocketForwarder(Long.MAX_VALUE);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile @Nullable Socket line;
    private volatile @Nullable HostPort reached;
    private int lastPort; // confined to the thread

    private RelayClient(
            Identity identity,
            HostPort own,
            boolean isNeeded,
            Supplier<List<HostPort>> relays,
            Consumer<HostPort> reachedAt) {
        this.identity = identity;
        this.own = own;
        this.isNeeded = isNeeded;
        this.relays = relays;
        this.reachedAt = reachedAt;
    }

    /**
     * Starts connecting to a relay in the background.
     *
     * @param own the address on which the host listens
     * @param isNeeded whether to request a port even if the relay can reach the host directly
     * @param relays supplies the relays to try, in order
     * @param reachedAt receives the address at which others reach the host: a port of a relay, or the host's own
     *     address
     */
    public static RelayClient open(
            Identity identity,
            HostPort own,
            boolean isNeeded,
            Supplier<List<HostPort>> relays,
            Consumer<HostPort> reachedAt) {
        var line = new RelayClient(identity, own, isNeeded, relays, reachedAt);
        SocketForwarder.start(line::run);
        return line;
    }

    /** Returns the address at which others reach the host, or an empty optional while no relay answers. */
    public Optional<HostPort> reached() {
        return Optional.ofNullable(reached);
    }

    private void run() {
        try {
            long pause = 0;
            while (!own.equals(reached) && !closed.await(pause, TimeUnit.SECONDS)) {
                boolean hasAnswered = relays.get().stream().anyMatch(this::use);
                if (!hasAnswered && pause == 0 && isNeeded) {
                    LOG.log(
                            Level.WARNING,
                            "No relay answers at " + relays.get()
                                    + ", so other members cannot reach this host yet; still trying");
                }
                // Retry quickly, because clients that connected through a relay wait for only 30 seconds.
                pause = hasAnswered || lastPort != 0 ? PAUSE_SECONDS.first() : PAUSE_SECONDS.after(pause);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Uses a relay until the connection ends. Returns whether the relay answered. */
    private boolean use(HostPort relay) {
        try (Socket socket = GridSockets.toServers(identity).createSocket()) {
            line = socket;
            if (closed.getCount() == 0) {
                return true;
            }
            socket.connect(new InetSocketAddress(relay.host(), relay.port()), CONNECT_MILLIS);
            socket.setSoTimeout(MemberSocket.HANDSHAKE_MILLIS);
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            out.writeInt(Relay.MAGIC);
            out.writeUTF(isNeeded ? "" : InetAddress.getByName(own.host()).getHostAddress());
            out.writeShort(own.port());
            out.writeShort(lastPort);
            out.flush();
            int port = new DataInputStream(socket.getInputStream()).readUnsignedShort();
            HostPort place = port == 0 ? own : new HostPort(relay.host(), port);
            reached = place;
            reachedAt.accept(place);
            if (port != 0) {
                lastPort = port;
                LOG.log(Level.INFO, "Other members reach this host through a relay, at " + place);
                serve(socket, place);
            }
            return true;
        } catch (IOException | PolicyDenied e) {
            boolean hasServed = reached != null;
            reached = null;
            LOG.log(
                    hasServed && closed.getCount() > 0 ? Level.WARNING : Level.DEBUG,
                    "The connection to the relay at " + relay + " failed: " + e);
            return hasServed;
        }
    }

    /** Receives tickets and sends periodic pings, which also keep the NAT mapping of the connection alive. */
    private void serve(Socket socket, HostPort place) throws IOException {
        var in = new DataInputStream(socket.getInputStream());
        socket.setSoTimeout(Relay.PING_MILLIS);
        long lastPingNanos = System.nanoTime();
        boolean isPingOutstanding = false;
        while (true) {
            try {
                var ticket = new UUID(in.readLong(), in.readLong());
                isPingOutstanding = false;
                if (!ticket.equals(RelayPort.PING)) {
                    SocketForwarder.start(() -> fetch(place, ticket));
                }
            } catch (SocketTimeoutException e) {
                if (isPingOutstanding) {
                    throw e;
                }
            }
            if (System.nanoTime() - lastPingNanos >= TimeUnit.MILLISECONDS.toNanos(Relay.PING_MILLIS)) {
                socket.getOutputStream().write(0);
                lastPingNanos = System.nanoTime();
                isPingOutstanding = true;
            }
        }
    }

    private void fetch(HostPort place, UUID ticket) {
        try (var outer = new Socket();
                var inner = new Socket()) {
            inner.connect(new InetSocketAddress(own.host(), own.port()), CONNECT_MILLIS);
            outer.connect(new InetSocketAddress(place.host(), place.port()), MemberSocket.HANDSHAKE_MILLIS);
            outer.getOutputStream()
                    .write(ByteBuffer.allocate(1 + 2 * Long.BYTES)
                            .put((byte) RelayPort.FETCH)
                            .put(RelayPort.bytes(ticket))
                            .array());
            forwarder.join(outer, inner);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Cannot accept a client's connection through the relay", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        closed.countDown();
        Socket open = line;
        if (open != null) {
            Sockets.closeQuietly(open);
        }
        forwarder.close();
    }
}
