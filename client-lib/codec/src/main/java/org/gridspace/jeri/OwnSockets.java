package org.gridspace.jeri;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import javax.net.ServerSocketFactory;

/** Server sockets on one address of this machine. Immutable; River compares them: objects that are exported with equal ones share a port. */
public class OwnSockets extends ServerSocketFactory {
    private static final int BACKLOG = 128;

    private final String host;

    /** Sockets that listen on this address. */
    public OwnSockets(String host) {
        this.host = host;
    }

    /** Makes all of them; not bound yet. */
    @Override
    public ServerSocket createServerSocket() throws IOException {
        return new ServerSocket();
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
