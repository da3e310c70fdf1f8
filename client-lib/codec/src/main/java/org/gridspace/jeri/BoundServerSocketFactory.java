package org.gridspace.jeri;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.gridspace.keys.GridSockets;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberServerSocket;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.ServicePort;
import org.jspecify.annotations.Nullable;

/**
 * Creates server sockets that are bound to one local address. If its identity has credentials, the sockets accept only
 * grid members. Immutable. Objects that River exports with equal factories share a port, which by default is {@link ServicePort#JINI_CALLS}.
 */
public class BoundServerSocketFactory extends ServerSocketFactory {
    private static final int BACKLOG = 128;

    private final String host;
    private final Identity identity;

    /** Creates a factory for sockets that listen on the given address with the default credentials of the process. */
    public BoundServerSocketFactory(String host) {
        this(host, ProcessCredentials.identity());
    }

    /** Creates a factory for sockets that listen on the given address with the given identity. */
    public BoundServerSocketFactory(String host, Identity identity) {
        this.host = host;
        this.identity = identity;
    }

    /** Returns the identity with which the sockets accept connections. */
    protected final Identity identity() {
        return identity;
    }

    /**
     * Returns the client socket factory for proxies of objects in a tracker or a host. Returns null, which means plain
     * TCP to River, if the identity has no credentials.
     */
    public static @Nullable SocketFactory serverClientSockets(Identity identity) {
        return identity.isMember() ? GridSockets.toServers(identity) : null;
    }

    /**
     * Returns the client socket factory for proxies of objects in this process, or null if the identity has no
     * credentials.
     */
    public static @Nullable SocketFactory localClientSockets(Identity identity) {
        MemberCredentials keys = identity.credentials();
        return keys == null || keys.member().serves()
                ? serverClientSockets(identity)
                : GridSockets.toAnyMember(identity);
    }

    /** Creates an unbound socket. All other factory methods delegate to this one. */
    @Override
    public ServerSocket createServerSocket() throws IOException {
        return new MemberServerSocket(identity, null);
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
        return ServicePort.JINI_CALLS.bind(address, port, candidate -> listen(address, candidate, backlog));
    }

    /** Creates a socket that is bound to the given port, or to any free port if that is 0. */
    protected final ServerSocket listen(InetAddress address, int port, int backlog) throws IOException {
        ServerSocket socket = createServerSocket();
        try {
            socket.bind(new InetSocketAddress(address, port), backlog);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BoundServerSocketFactory sockets
                && sockets.getClass() == getClass()
                && sockets.host.equals(host)
                && sockets.identity.equals(identity);
    }

    @Override
    public int hashCode() {
        return host.hashCode();
    }
}
