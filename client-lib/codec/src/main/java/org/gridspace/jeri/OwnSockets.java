package org.gridspace.jeri;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.gridspace.keys.DoorSocket;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.jspecify.annotations.Nullable;

/** Server sockets on one address of this machine, for members only if the process has keys. Immutable; River compares them: objects that are exported with equal ones share a port. */
public class OwnSockets extends ServerSocketFactory {
    private static final int BACKLOG = 128;

    private final String host;

    /** Sockets that listen on this address. */
    public OwnSockets(String host) {
        this.host = host;
    }

    /** What proxies of a tracker's or a host's objects connect with; null, which is plain TCP to River, in a process without keys. */
    public static @Nullable SocketFactory toServers() {
        return Keys.ofProcess() == null ? null : new GridSockets();
    }

    /** The same for objects of this process. */
    public static @Nullable SocketFactory toHere() {
        Membership keys = Keys.ofProcess();
        return keys == null || keys.member().serves() ? toServers() : GridSockets.toAnyMember();
    }

    /** Makes all of them; not bound yet. */
    @Override
    public ServerSocket createServerSocket() throws IOException {
        Membership keys = Keys.ofProcess();
        return keys == null ? new ServerSocket() : new DoorSocket(keys, null);
    }

    @Override
    public ServerSocket createServerSocket(int port) throws IOException {
        return createServerSocket(port, BACKLOG);
    }

    @Override
    public ServerSocket createServerSocket(int port, int backlog) throws IOException {
        return createServerSocket(port, backlog, InetAddress.getByName(host));
    }

    @Override
    public ServerSocket createServerSocket(int port, int backlog, InetAddress address) throws IOException {
        ServerSocket socket = createServerSocket();
        socket.bind(new InetSocketAddress(address, port), backlog);
        return socket;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OwnSockets sockets && sockets.getClass() == getClass() && sockets.host.equals(host);
    }

    @Override
    public int hashCode() {
        return host.hashCode();
    }
}
