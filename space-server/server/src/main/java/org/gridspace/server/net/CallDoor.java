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
import org.gridspace.jeri.OwnSockets;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Objects that are called over JERI at the port where clients find the spaces, under a space's identity: who finds the space finds them, also when it was started again or another
 * host leads it. JERI itself listens on the loopback interface, and connections that begin as its do are passed on to there; with keys it hears no others. Thread-safe.
 */
public final class CallDoor {
    /** {@code Jmux}, with which JERI's connections begin. */
    static final int FIRST_BYTES = 0x4a6d7578;

    private final TcpServerEndpoint endpoint;
    /** Whose connections are being passed on, by where they come from. */
    private final Map<SocketAddress, Member> expected = new ConcurrentHashMap<>();

    private final Map<UUID, Open> open = new HashMap<>();
    private volatile @Nullable InetSocketAddress place;

    private record Open(Remote object, Exporter exporter) {}

    CallDoor(boolean hasKeys) {
        endpoint = TcpServerEndpoint.getInstance(GridNetwork.LOOPBACK, 0, null, new SocketsOfOneDoor(hasKeys));
    }

    /** Who comes from there is that member, until the result is run. */
    Runnable expect(SocketAddress from, @Nullable Member member) {
        if (member != null) {
            expected.put(from, member);
        }
        return () -> expected.remove(from);
    }

    /** Accepts only what is passed on, and names its member. */
    private final class OnlyExpected extends ServerSocket {
        OnlyExpected() throws IOException {}

        @Override
        public Socket accept() throws IOException {
            while (true) {
                var socket = new PassedOn();
                implAccept(socket);
                socket.member = expected.remove(socket.getRemoteSocketAddress());
                if (socket.member != null) {
                    return socket;
                }
                socket.close();
            }
        }
    }

    private static final class PassedOn extends Socket {
        private volatile @Nullable Member member;

        @Override
        public InetAddress getInetAddress() {
            Member known = member;
            return known == null ? super.getInetAddress() : known.at(super.getInetAddress());
        }
    }

    /** Doors of one process mustn't share a port: they may have replicas of one space. */
    private final class SocketsOfOneDoor extends OwnSockets {
        private final boolean hasKeys;

        SocketsOfOneDoor(boolean hasKeys) {
            super(GridNetwork.LOOPBACK);
            this.hasKeys = hasKeys;
        }

        @Override
        public ServerSocket createServerSocket() throws IOException {
            return hasKeys ? new OnlyExpected() : new ServerSocket();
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

    /** Has an object called under the space's identity, in place of an earlier one. It is kept until then; {@code members} throws if one may not call it. */
    public synchronized void open(UUID space, Remote object, BiConsumer<Member, String> members)
            throws ExportException {
        Open earlier = open.remove(space);
        if (earlier != null) {
            earlier.exporter.unexport(true);
        }
        Exporter exporter = JeriExport.on(
                endpoint, UuidFactory.create(space.getMostSignificantBits(), space.getLeastSignificantBits()), members);
        TrackerAddress at = JeriReference.place(exporter.export(object));
        open.put(space, new Open(object, exporter));
        place = new InetSocketAddress(InetAddress.getLoopbackAddress(), at.port());
    }

    /**
     * Ends what was opened for this object.
     *
     * @param force whether calls in progress are cut off
     * @return whether it has ended: without force not as long as there are some
     */
    public synchronized boolean close(UUID space, Remote object, boolean force) {
        Open present = open.get(space);
        if (present == null || present.object != object) {
            return true;
        }
        boolean ended = present.exporter.unexport(force);
        if (ended) {
            open.remove(space);
        }
        return ended;
    }

    /** Where JERI listens; null as long as nothing was opened. */
    @Nullable
    InetSocketAddress place() {
        return place;
    }
}
