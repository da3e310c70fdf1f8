package org.gridspace.discovery;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.TokenBucket;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberServerSocket;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.ServicePort;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.HostPort;

/**
 * Accepts gossip exchanges, in which two processes send each other some of the members that they know. {@link #call}
 * implements the client side. In a secured grid, only members can connect. Thread-safe; uses one accepting thread and
 * one thread per connection.
 */
final class GossipServer implements AutoCloseable {
    /**
     * The port that is tried first on a non-loopback address, so that addresses cached by other machines stay valid.
     */
    static final int DEFAULT_PORT = ServicePort.GOSSIP.number();

    /** The rate at which exchanges are accepted, after a burst. Further callers turn to other members. */
    static final int EXCHANGES_PER_SECOND = 16;

    /** The number of exchanges that may be in progress, and the size of a burst. */
    static final int MAX_CONNECTIONS = 64;

    private static final Logger LOG = System.getLogger(GossipServer.class.getName());
    private static final int MAGIC = 0x47534731;
    private static final int CONNECT_MILLIS = 2_000;
    private static final int EXCHANGE_SECONDS = 15;

    private final ServerSocket listening;
    private final GossipEndpoint endpoint;
    private final UnaryOperator<GossipMessage> answer;
    private final Allowance ofLenders = new Allowance();
    private final Allowance ofOthers = new Allowance();
    private final ThreadFactory threads = DaemonThreads.numbered("gridspace-peers");

    /** Limits one group of callers. Lenders are a group of their own, so that they cannot keep other members out. */
    private static final class Allowance {
        final TokenBucket budget = new TokenBucket(EXCHANGES_PER_SECOND, MAX_CONNECTIONS, System.nanoTime());
        final Semaphore callers = new Semaphore(MAX_CONNECTIONS);
    }

    /** Starts listening on the local address of the network. */
    GossipServer(GridNetwork network, String gridTag, UnaryOperator<GossipMessage> answer) throws IOException {
        this.listening = listen(network);
        this.endpoint = new GossipEndpoint(new HostPort(network.advertisedHost(), listening.getLocalPort()), gridTag);
        this.answer = answer;
        threads.newThread(() -> Sockets.acceptAll(listening, this::receive)).start();
    }

    private static ServerSocket listen(GridNetwork network) throws IOException {
        return ServicePort.GOSSIP.bind(
                InetAddress.getByName(network.host()),
                0,
                port -> MemberServerSocket.at(network.host(), port, network.identity()));
    }

    /** Returns the endpoint that is advertised to other members. */
    GossipEndpoint endpoint() {
        return endpoint;
    }

    private void receive(Socket socket) {
        Member caller = Member.behind(socket.getInetAddress());
        Allowance allowance = caller != null && caller.isLender() ? ofLenders : ofOthers;
        if (allowance.budget.tryTake(1, System.nanoTime()) && allowance.callers.tryAcquire()) {
            threads.newThread(() -> serve(socket, allowance)).start();
        } else {
            Sockets.closeQuietly(socket);
        }
    }

    private void serve(Socket socket, Allowance allowance) {
        try (socket) {
            closeAfterTimeout(socket);
            DataInputStream in = input(socket);
            String gridTag = in.readUTF();
            if (gridTag.isEmpty() || gridTag.equals(endpoint.gridTag()) || socket instanceof MemberSocket) {
                GossipMessage reply = answer.apply(read(socket, in));
                // The answer to a query counts as several exchanges if it is long.
                allowance.budget.take(
                        Math.max(0, reply.sightings().size() / MembershipTable.SAMPLE_SIZE - 1), System.nanoTime());
                send(socket, endpoint.gridTag(), reply);
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.DEBUG, "An incoming gossip exchange failed", e);
        } finally {
            allowance.callers.release();
        }
    }

    /** Sends a message to an endpoint and returns the reply. */
    static GossipMessage call(GossipEndpoint endpoint, Identity identity, Supplier<GossipMessage> request)
            throws IOException {
        try (Socket socket = GridSockets.toAnyMember(identity).createSocket()) {
            closeAfterTimeout(socket);
            socket.connect(
                    new InetSocketAddress(
                            endpoint.place().host(), endpoint.place().port()),
                    CONNECT_MILLIS);
            send(socket, endpoint.gridTag(), request.get());
            DataInputStream in = input(socket);
            in.readUTF();
            return read(socket, in);
        }
    }

    private static GossipMessage read(Socket socket, DataInputStream in) throws IOException {
        return GossipMessage.read(Member.behind(socket.getInetAddress()), in);
    }

    private static void send(Socket socket, String gridTag, GossipMessage message) throws IOException {
        var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
        out.writeInt(MAGIC);
        out.writeUTF(gridTag);
        message.write(out);
        out.flush();
    }

    private static DataInputStream input(Socket socket) throws IOException {
        var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        if (in.readInt() != MAGIC) {
            throw new IOException("the peer does not use the gossip protocol");
        }
        return in;
    }

    /** Limits the total duration of an exchange, however slowly the peer reads or writes. */
    private static void closeAfterTimeout(Socket socket) {
        CompletableFuture.delayedExecutor(EXCHANGE_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> Sockets.closeQuietly(socket));
    }

    @Override
    public void close() {
        Sockets.closeQuietly(listening);
    }
}
