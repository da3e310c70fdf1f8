package org.gridspace.tracker.relay;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Keyless;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.Sockets;

/** A relay's port for one host. A client that begins with TLS there waits until the host comes with the ticket for it. Thread-safe; a thread for each who comes. */
final class LentPort implements AutoCloseable {
    /** What a host begins with, before a ticket. */
    static final int FETCH = 'R';

    /** A ticket that only asks whether the host is there. */
    static final UUID PING = new UUID(0, 0);

    private static final Logger LOG = System.getLogger(LentPort.class.getName());
    private static final int MOST = 1_024;
    private static final int MOST_OF_AN_ADDRESS = 256;

    private final ServerSocket listening;
    private final Socket host;
    private final Pipes pipes;
    private final Map<UUID, CompletableFuture<Socket>> waiting = new ConcurrentHashMap<>();
    private final Set<Socket> inside = ConcurrentHashMap.newKeySet();

    /** @param host its line, by which it's told of clients */
    LentPort(ServerSocket listening, Socket host, Pipes pipes) {
        this.listening = listening;
        this.host = host;
        this.pipes = pipes;
    }

    /** Accepts until it's closed. */
    void accept() {
        Sockets.acceptAll(listening, socket -> {
            if (hasRoom(socket.getInetAddress())) {
                inside.add(socket);
                Pipes.start(() -> receive(socket));
            } else {
                Sockets.drop(socket);
            }
        });
    }

    /** The host's own address has room beyond that of all others, or it couldn't fetch them. */
    private boolean hasRoom(InetAddress from) {
        return from.equals(host.getInetAddress())
                ? inside.size() < 2 * MOST
                : inside.size() < MOST
                        && inside.stream()
                                        .filter(other -> from.equals(other.getInetAddress()))
                                        .count()
                                < MOST_OF_AN_ADDRESS;
    }

    private void receive(Socket socket) {
        boolean isFetching = false;
        try {
            socket.setSoTimeout(MemberSocket.HANDSHAKE_MILLIS);
            var in = new DataInputStream(socket.getInputStream());
            int first = in.read();
            if (first == FETCH) {
                CompletableFuture<Socket> client = waiting.remove(new UUID(in.readLong(), in.readLong()));
                isFetching = client != null && client.complete(socket);
            } else if (first == Keyless.TLS_FIRST_BYTE) {
                passOn(socket);
            } else {
                socket.getOutputStream().write(Keyless.answer());
            }
        } catch (IOException | ExecutionException e) {
            LOG.log(Level.DEBUG, "Somebody wasn't passed on", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            inside.remove(socket);
            if (!isFetching) {
                Sockets.drop(socket);
            }
        }
    }

    private void passOn(Socket client) throws IOException, ExecutionException, InterruptedException {
        UUID ticket = UUID.randomUUID();
        var fetched = new CompletableFuture<Socket>().orTimeout(MemberSocket.HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS);
        waiting.put(ticket, fetched);
        try {
            tell(ticket);
            try (Socket onward = fetched.get()) {
                onward.getOutputStream().write(Keyless.TLS_FIRST_BYTE);
                pipes.join(client, onward);
            }
        } finally {
            waiting.remove(ticket);
        }
    }

    /** As it travels. */
    static byte[] bytes(UUID ticket) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(ticket.getMostSignificantBits())
                .putLong(ticket.getLeastSignificantBits())
                .array();
    }

    /** Sends the host a ticket. */
    synchronized void tell(UUID ticket) throws IOException {
        host.getOutputStream().write(bytes(ticket));
    }

    @Override
    public void close() {
        Sockets.drop(listening);
        Sockets.drop(host);
        inside.forEach(Sockets::drop);
    }
}
