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
import org.gridspace.keys.DoorSocket;
import org.gridspace.keys.KeyDesk;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.jspecify.annotations.Nullable;

/**
 * The sockets of one registrar, all on one address: the listening one, bound before the registrar starts and replaced when it moves to another port, and outgoing
 * ones that leave from that address, so that a multicast request can't make it connect from a wider one. Thread-safe.
 */
final class TrackerSockets {
    private static final int BACKLOG = 128;

    private final InetAddress host;
    private final @Nullable Membership keys = Keys.ofProcess();
    private final @Nullable KeyDesk desk;
    private volatile ServerSocket listening;
    private boolean taken; // guarded by this

    /**
     * Listens.
     *
     * @throws BindException naming host and port, if it's taken
     */
    TrackerSockets(String host, int port, @Nullable KeyDesk desk) throws IOException {
        this.desk = desk;
        this.host = InetAddress.getByName(host);
        listening = listen(port);
    }

    private ServerSocket listen(int port) throws IOException {
        ServerSocket socket = keys == null ? new ServerSocket() : new DoorSocket(keys, desk);
        socket.setReuseAddress(true);
        try {
            socket.bind(new InetSocketAddress(host, port), BACKLOG);
            return socket;
        } catch (BindException e) {
            socket.close();
            throw LocalHttp.taken(host.getHostAddress(), port, e);
        }
    }

    /** The port that it listens on. */
    int port() {
        return listening.getLocalPort();
    }

    void close() throws IOException {
        listening.close();
    }

    /**
     * The socket that listens already, whichever port the registrar asks for at its start; later one at the port that it moves to. The former one is closed then:
     * whoever waits there for a connection learns that way that he needn't any more.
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
                throw new IOException("with keys, nobody is told by a call back who the tracker is");
            }
            Socket socket = new Socket();
            socket.bind(new InetSocketAddress(host, 0));
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress address, int port) throws IOException {
            // A registrar that ends wakes its own listener up, at the address that it believes the machine to have.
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
