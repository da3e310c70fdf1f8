package org.gridspace.tracker;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;
import org.gridspace.discovery.LocalHttp;
import org.gridspace.keys.CertificateService;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.MemberServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * Creates the sockets of a tracker's lookup service (the registrar) and binds them all to one address. The listening
 * socket is bound before the registrar starts, and is replaced when the registrar moves to another port. Outgoing
 * sockets are bound to the same address, so that a multicast request cannot make the registrar connect from a more
 * widely reachable address. Thread-safe.
 */
final class TrackerSockets {
    private static final int BACKLOG = 128;

    private final InetAddress host;
    private final @Nullable MemberCredentials keys;
    private final @Nullable CertificateService desk;
    private volatile ServerSocket listening;
    private boolean taken; // guarded by this

    /**
     * Binds the listening socket.
     *
     * @throws BindException if the port is in use; the message names the host and the port
     */
    TrackerSockets(String host, int port, Identity identity, @Nullable CertificateService desk) throws IOException {
        this.keys = identity.credentials();
        this.desk = desk;
        this.host = InetAddress.getByName(host);
        listening = listen(port);
    }

    private ServerSocket listen(int port) throws IOException {
        ServerSocket socket = keys == null ? new ServerSocket() : new MemberServerSocket(keys, desk);
        socket.setReuseAddress(true);
        try {
            socket.bind(new InetSocketAddress(host, port), BACKLOG);
            return socket;
        } catch (BindException e) {
            socket.close();
            throw LocalHttp.taken(host.getHostAddress(), port, e);
        }
    }

    /** Returns the port of the listening socket. */
    int port() {
        return listening.getLocalPort();
    }

    void close() throws IOException {
        listening.close();
    }

    /**
     * Returns the listening socket for the registrar. The first call returns the socket that is already bound,
     * regardless of the requested port. Later calls bind the requested port and close the previous socket, which
     * releases the thread that is blocked accepting on it.
     */
    private synchronized ServerSocket next(int port) throws IOException {
        if (taken) {
            ServerSocket former = listening;
            listening = listen(port);
            former.close();
        }
        taken = true;
        return listening;
    }

    ServerSocketFactory incoming() {
        return new ServerSocketFactory() {
            @Override
            public ServerSocket createServerSocket(int port) throws IOException {
                return next(port);
            }

            @Override
            public ServerSocket createServerSocket(int port, int backlog) throws IOException {
                return next(port);
            }

            @Override
            public ServerSocket createServerSocket(int port, int backlog, InetAddress address) throws IOException {
                return next(port);
            }
        };
    }

    SocketFactory outgoing() {
        return new Outgoing();
    }

    private final class Outgoing extends SocketFactory {
        @Override
        public Socket createSocket() throws IOException {
            if (keys != null) {
                throw new IOException(
                        "a secured tracker does not open connections to answer multicast requests; give clients the tracker's address instead");
            }
            Socket socket = new Socket();
            socket.bind(new InetSocketAddress(host, 0));
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress address, int port) throws IOException {
            // On shutdown, the registrar connects to its own port to wake its accepting thread, using what it believes
            // to be the machine's address.
            boolean own = port == port();
            return connect(new InetSocketAddress(own && !host.isAnyLocalAddress() ? host : address, port));
        }

        @Override
        public Socket createSocket(String name, int port) throws IOException {
            return connect(new InetSocketAddress(name, port));
        }

        @Override
        public Socket createSocket(String name, int port, InetAddress local, int localPort) throws IOException {
            return createSocket(name, port);
        }

        @Override
        public Socket createSocket(InetAddress address, int port, InetAddress local, int localPort) throws IOException {
            return createSocket(address, port);
        }

        private Socket connect(InetSocketAddress address) throws IOException {
            Socket socket = createSocket();
            try {
                socket.connect(address);
                return socket;
            } catch (IOException e) {
                socket.close();
                throw e;
            }
        }
    }
}
