package org.gridspace.server.net;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.rmi.Remote;
import java.rmi.server.ExportException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import net.jini.export.Exporter;
import net.jini.id.UuidFactory;
import net.jini.jeri.tcp.TcpServerEndpoint;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.JeriExport;
import org.gridspace.discovery.JeriReference;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.jeri.BoundServerSocketFactory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Makes the remote objects of JERI, Jini's remote call protocol, reachable on the port that serves the spaces. The
 * objects are addressed by the ID of a space. A client that finds the space thus also finds these objects, even after a
 * restart or a leader change. JERI itself listens on the loopback interface, and connections that start with the JERI
 * header are forwarded to that listener. In a secured grid, JERI accepts only these forwarded connections. Thread-safe.
 */
public final class JeriGateway {
    /** The bytes {@code Jmux}, with which every JERI connection starts. */
    static final int FIRST_BYTES = 0x4a6d7578;

    private final Identity identity;
    private final TcpServerEndpoint endpoint;
    /** The member of each connection that is being forwarded, by the source address of the forwarding socket. */
    private final Map<SocketAddress, Member> expected = new ConcurrentHashMap<>();

    private final Map<UUID, Export> open = new HashMap<>();
    private volatile @Nullable InetSocketAddress jeriAddress;

    private volatile Runnable exportOnDemand = () -> {};

    private record Export(Remote object, Exporter exporter) {}

    JeriGateway(Identity identity) {
        this.identity = identity;
        endpoint = TcpServerEndpoint.getInstance(GridNetwork.LOOPBACK, 0, null, new GatewaySocketFactory(identity));
    }

    /** Associates connections from the given address with a member, until the returned action is run. */
    Runnable expect(SocketAddress from, @Nullable Member member) {
        if (member != null) {
            expected.put(from, member);
        }
        return () -> expected.remove(from);
    }

    /** A server socket that accepts only forwarded connections and attaches the member to each. */
    private final class ForwardedOnlyServerSocket extends ServerSocket {
        ForwardedOnlyServerSocket() throws IOException {}

        @Override
        public Socket accept() throws IOException {
            while (true) {
                var socket = new ForwardedSocket();
                implAccept(socket);
                socket.member = expected.remove(socket.getRemoteSocketAddress());
                if (socket.member != null) {
                    return socket;
                }
                socket.close();
            }
        }
    }

    private static final class ForwardedSocket extends Socket {
        private volatile @Nullable Member member;

        @Override
        public InetAddress getInetAddress() {
            Member known = member;
            return known == null ? super.getInetAddress() : known.at(super.getInetAddress());
        }
    }

    /**
     * A socket factory that equals only itself. Gateways in one process must not share a port, because they may serve
     * replicas of the same space.
     */
    private final class GatewaySocketFactory extends BoundServerSocketFactory {
        GatewaySocketFactory(Identity identity) {
            super(GridNetwork.LOOPBACK, identity);
        }

        @Override
        public ServerSocket createServerSocket() throws IOException {
            return identity().isMember() ? new ForwardedOnlyServerSocket() : super.createServerSocket();
        }

        @Override
        public boolean equals(Object other) {
            return this == other;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(this);
        }
    }

    /**
     * Exports an object under the ID of a space, replacing any earlier object. The gateway holds a strong reference to
     * it. {@code members} must throw if a member is not allowed to make a call.
     */
    public synchronized void open(UUID space, Remote object, BiConsumer<Member, String> members)
            throws ExportException {
        Export earlier = open.remove(space);
        if (earlier != null) {
            earlier.exporter.unexport(true);
        }
        Exporter exporter = JeriExport.on(
                endpoint,
                UuidFactory.create(space.getMostSignificantBits(), space.getLeastSignificantBits()),
                members,
                identity);
        TrackerAddress at = JeriReference.place(exporter.export(object));
        open.put(space, new Export(object, exporter));
        jeriAddress = new InetSocketAddress(InetAddress.getLoopbackAddress(), at.port());
    }

    /**
     * Unexports the given object.
     *
     * @param force whether to abort calls in progress
     * @return whether the object is no longer exported; false if {@code force} is not set and calls are in progress
     */
    public synchronized boolean close(UUID space, Remote object, boolean force) {
        Export present = open.get(space);
        if (present == null || present.object != object) {
            return true;
        }
        boolean ended = present.exporter.unexport(force);
        if (ended) {
            open.remove(space);
        }
        return ended;
    }

    /** Sets the action that runs when a call arrives and nothing has been exported yet. */
    public void exportOnDemand(Runnable action) {
        exportOnDemand = action;
    }

    /** Returns the address to which a call is forwarded, or null if nothing is exported. */
    @Nullable
    InetSocketAddress jeriAddress() {
        if (jeriAddress == null) {
            exportOnDemand.run();
        }
        return jeriAddress;
    }
}
