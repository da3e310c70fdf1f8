package org.gridspace.tracker.relay;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberServerSocket;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.HostPort;

/**
 * Forwards connections to hosts that cannot be reached directly, for example because they are behind NAT. The relay
 * checks whether a host is reachable and allocates a port for each unreachable host. Thread-safe.
 */
public final class Relay implements AutoCloseable {
    /** The default control port, to which hosts connect. The allocated ports follow the control port. */
    public static final int DEFAULT_PORT = 4171;

    /** The name of the attribute with which a space advertises a relay on its machine. */
    public static final String ATTRIBUTE = "relay";

    /** The minimum rate limit, in bytes per second. At lower rates, handshakes would time out. */
    public static final long MIN_RATE = 64 << 10;

    static final int MAGIC = 0x47535231;
    static final int PING_MILLIS = 15_000;

    private static final Logger LOG = System.getLogger(Relay.class.getName());
    private static final int MAX_HOSTS = 64;
    private static final int MAX_PORTS_PER_MEMBER = 8;
    private static final int PROBE_MILLIS = 2_000;

    private final MemberServerSocket serverSocket;
    private final SocketForwarder forwarder;
    private final Map<RelayPort, Member> allocated = new ConcurrentHashMap<>();

    private Relay(MemberServerSocket serverSocket, long bytesPerSecond) {
        this.serverSocket = serverSocket;
        this.forwarder = new SocketForwarder(bytesPerSecond);
    }

    /**
     * Starts a relay that uses the credentials of this process.
     *
     * @param bytesPerSecond the rate limit for all hosts and both directions together
     * @throws IllegalArgumentException if the process has no credentials or the rate is too low
     */
    public static Relay start(String host, int port, long bytesPerSecond, Identity identity) throws IOException {
        if (!identity.isMember()) {
            throw new IllegalArgumentException(
                    "a relay requires a grid with credentials; create one with `gridspace keys init`");
        }
        var relay = new Relay(MemberServerSocket.at(host, port, identity), requireRate(bytesPerSecond));
        SocketForwarder.start(() ->
                Sockets.acceptAll(relay.serverSocket, socket -> SocketForwarder.start(() -> relay.serve(socket))));
        return relay;
    }

    /**
     * Validates a rate limit and returns it.
     *
     * @throws IllegalArgumentException if the rate is below {@link #MIN_RATE}
     */
    public static long requireRate(long bytesPerSecond) {
        if (bytesPerSecond < MIN_RATE) {
            throw new IllegalArgumentException("the rate of a relay must be at least 64k per second");
        }
        return bytesPerSecond;
    }

    /** Parses the address of a relay: {@code HOST} or {@code HOST:PORT}. */
    public static HostPort place(String text) {
        return HostPort.parse(text.strip(), DEFAULT_PORT);
    }

    /** Returns the address of the relay that a member advertises, if any. */
    public static Optional<HostPort> of(MemberInfo member) {
        try {
            return Optional.ofNullable(member.attributes().get(ATTRIBUTE)).map(Relay::place);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the control port, to which hosts connect. */
    public int port() {
        return serverSocket.getLocalPort();
    }

    /** Returns the sorted names of the members that have a port on this relay. */
    public List<String> hosts() {
        return allocated.values().stream().map(Member::name).sorted().toList();
    }

    /** Returns the total number of bytes that have been forwarded. */
    public long forwardedBytes() {
        return forwarder.forwardedBytes();
    }

    private void serve(Socket socket) {
        try (socket) {
            Member member = Member.behind(socket.getInetAddress());
            if (member == null || !member.serves()) {
                return;
            }
            socket.setSoTimeout(MemberSocket.HANDSHAKE_MILLIS);
            var in = new DataInputStream(socket.getInputStream());
            if (in.readInt() != MAGIC) {
                return;
            }
            String own = in.readUTF();
            int ownPort = in.readUnsignedShort();
            int wanted = in.readUnsignedShort();
            if (isDirectlyReachable(socket, own, ownPort)) {
                new DataOutputStream(socket.getOutputStream()).writeShort(0);
            } else {
                allocatePort(member, socket, wanted);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "The control connection of a relayed host was closed: " + e);
        }
    }

    /**
     * Returns whether the host accepts direct connections. Only the address from which the request came is probed; a
     * host that reports a different address is behind NAT.
     */
    private static boolean isDirectlyReachable(Socket asking, String address, int port) throws IOException {
        InetAddress from = InetAddress.getByAddress(asking.getInetAddress().getAddress());
        if (!from.getHostAddress().equals(address)) {
            return false;
        }
        try (var probe = new Socket()) {
            probe.connect(new InetSocketAddress(from, port), PROBE_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void allocatePort(Member member, Socket line, int wanted) throws IOException {
        if (allocated.values().stream().filter(member::equals).count() >= MAX_PORTS_PER_MEMBER) {
            throw new IOException(
                    member + " already has " + MAX_PORTS_PER_MEMBER + " relay ports, the maximum; use another relay");
        }
        ServerSocket listening = listen(wanted);
        var port = new RelayPort(listening, line, forwarder);
        allocated.put(port, member);
        try (port) {
            new DataOutputStream(line.getOutputStream()).writeShort(listening.getLocalPort());
            LOG.log(Level.INFO, "Relaying connections to " + member.name() + " on port " + listening.getLocalPort());
            SocketForwarder.start(port::accept);
            line.setSoTimeout(3 * PING_MILLIS);
            while (!serverSocket.isClosed() && line.getInputStream().read() >= 0) {
                port.sendTicket(RelayPort.PING);
            }
        } finally {
            allocated.remove(port);
        }
    }

    /** Binds a free port. Prefers the port that the host had before, because its clients reconnect there. */
    private ServerSocket listen(int wanted) throws IOException {
        int first = port() + 1;
        int offset = wanted >= first && wanted < first + MAX_HOSTS ? wanted - first : 0;
        for (int i = 0; i < MAX_HOSTS; i++) {
            try {
                return new ServerSocket(
                        Math.min(first + (offset + i) % MAX_HOSTS, 0xffff), 128, serverSocket.getInetAddress());
            } catch (BindException e) {
                LOG.log(Level.TRACE, "A relay port is in use; trying the next one", e);
            }
        }
        throw new BindException("all " + MAX_HOSTS + " relay ports are in use; start a relay on another machine");
    }

    @Override
    public void close() {
        Sockets.closeQuietly(serverSocket);
        allocated.keySet().forEach(RelayPort::close);
        forwarder.close();
    }
}
