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
import org.gridspace.keys.DoorSocket;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberSocket;
import org.gridspace.keys.Sockets;
import org.gridspace.vocabulary.HostPort;

/** Lends ports to the hosts of its grid, and tells them whether they need one. Thread-safe. */
public final class Relay implements AutoCloseable {
    /** Where hosts ask; the ports that are lent follow it. */
    public static final int USUAL_PORT = 4171;

    /** The attribute of a space whose machine has one. */
    public static final String ATTRIBUTE = "relay";

    /** Bytes a second below which handshakes would run out of time. */
    public static final long LEAST_RATE = 64 << 10;

    static final int MAGIC = 0x47535231;
    static final int PING_MILLIS = 15_000;

    private static final Logger LOG = System.getLogger(Relay.class.getName());
    private static final int MOST_HOSTS = 64;
    private static final int MOST_OF_A_MEMBER = 8;
    private static final int PROBE_MILLIS = 2_000;

    private final DoorSocket door;
    private final Pipes pipes;
    private final Map<LentPort, Member> lent = new ConcurrentHashMap<>();

    private Relay(DoorSocket door, long bytesPerSecond) {
        this.door = door;
        this.pipes = new Pipes(bytesPerSecond);
    }

    /**
     * Listens, with this process's keys.
     *
     * @param bytesPerSecond for all hosts and both directions together
     * @throws IllegalArgumentException without keys, or if the rate is too low
     */
    public static Relay start(String host, int port, long bytesPerSecond) throws IOException {
        if (Keys.ofProcess() == null) {
            throw new IllegalArgumentException("a relay is for a grid with keys");
        }
        var relay = new Relay(DoorSocket.at(host, port), requireRate(bytesPerSecond));
        Pipes.start(() -> Sockets.acceptAll(relay.door, socket -> Pipes.start(() -> relay.serve(socket))));
        return relay;
    }

    /**
     * Checks a rate.
     *
     * @throws IllegalArgumentException if it's too low
     */
    public static long requireRate(long bytesPerSecond) {
        if (bytesPerSecond < LEAST_RATE) {
            throw new IllegalArgumentException("a relay passes on 64k a second or more");
        }
        return bytesPerSecond;
    }

    /** Reads {@code HOST} or {@code HOST:PORT} of a relay. */
    public static HostPort place(String text) {
        return HostPort.parse(text.strip(), USUAL_PORT);
    }

    /** The one that a member offers. */
    public static Optional<HostPort> of(MemberInfo member) {
        try {
            return Optional.ofNullable(member.attributes().get(ATTRIBUTE)).map(Relay::place);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Where hosts ask. */
    public int port() {
        return door.getLocalPort();
    }

    /** The members that have a port here. */
    public List<String> hosts() {
        return lent.values().stream().map(Member::name).sorted().toList();
    }

    /** Bytes so far. */
    public long passed() {
        return pipes.passed();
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
            if (answers(socket, own, ownPort)) {
                new DataOutputStream(socket.getOutputStream()).writeShort(0);
            } else {
                lend(member, socket, wanted);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A host's line has ended: " + e);
        }
    }

    /** Calls nobody but who has asked: a host that believes to have another address than it comes from is behind a router. */
    private static boolean answers(Socket asking, String address, int port) throws IOException {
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

    private void lend(Member member, Socket line, int wanted) throws IOException {
        if (lent.values().stream().filter(member::equals).count() >= MOST_OF_A_MEMBER) {
            throw new IOException(member + " has too many ports");
        }
        ServerSocket listening = listen(wanted);
        var port = new LentPort(listening, line, pipes);
        lent.put(port, member);
        try (port) {
            new DataOutputStream(line.getOutputStream()).writeShort(listening.getLocalPort());
            LOG.log(Level.INFO, member.name() + " is reached at port " + listening.getLocalPort());
            Pipes.start(port::accept);
            line.setSoTimeout(3 * PING_MILLIS);
            while (!door.isClosed() && line.getInputStream().read() >= 0) {
                port.tell(LentPort.PING);
            }
        } finally {
            lent.remove(port);
        }
    }

    /** The port that the host had before, if it's free: its clients come back there. */
    private ServerSocket listen(int wanted) throws IOException {
        int first = port() + 1;
        int offset = wanted >= first && wanted < first + MOST_HOSTS ? wanted - first : 0;
        for (int i = 0; i < MOST_HOSTS; i++) {
            try {
                return new ServerSocket(
                        Math.min(first + (offset + i) % MOST_HOSTS, 0xffff), 128, door.getInetAddress());
            } catch (BindException e) {
                LOG.log(Level.TRACE, "Taken", e);
            }
        }
        throw new BindException("all " + MOST_HOSTS + " ports are lent");
    }

    @Override
    public void close() {
        Sockets.drop(door);
        lent.keySet().forEach(LentPort::close);
        pipes.close();
    }
}
