package org.gridspace.tracker;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.locks.LockSupport;
import javax.net.ServerSocketFactory;
import javax.net.SocketFactory;

/**
 * Creates the sockets of a tracker's lookup service (the registrar). The {@link TrackerPort} answers unicast discovery,
 * so the registrar's listening socket only tells it the port, and moves the port when the registrar asks. Outgoing
 * sockets are bound to the same address, so that a multicast request cannot make the registrar connect from a more
 * widely reachable address. Thread-safe.
 */
final class TrackerSockets {
    private final TrackerPort listening;
    private final InetAddress host;
    private boolean taken; // guarded by this

    TrackerSockets(TrackerPort listening) {
        this.listening = listening;
        this.host = listening.host();
    }

    /** Returns the port on which the tracker listens. */
    int port() {
        return listening.port();
    }

    /** Returns a listening socket for the registrar. All calls but the first move the tracker to the given port. */
    private synchronized ServerSocket next(int port) throws IOException {
        if (taken) {
            listening.moveTo(port);
        }
        taken = true;
        return new Placeholder(port());
    }

    /** A socket that is never bound. The registrar interrupts its accepting thread when it stops or moves. */
    private static final class Placeholder extends ServerSocket {
        private final int port;

        Placeholder(int port) throws IOException {
            this.port = port;
        }

        @Override
        public int getLocalPort() {
            return port;
        }

        @Override
        public Socket accept() throws IOException {
            while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park(this);
            }
            throw new InterruptedIOException("the lookup service no longer listens on this port");
        }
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
            if (listening.keys != null) {
                throw new IOException(
                        "a secured tracker does not open connections to answer multicast requests; give clients the tracker's address instead");
            }
            Socket socket = new Socket();
            socket.bind(new InetSocketAddress(host, 0));
            return socket;
        }

        @Override
        public Socket createSocket(InetAddress address, int port) throws IOException {
            // The registrar calls this only to wake its accepting thread, at an address that it believes to be its own.
            throw new IOException("the accepting thread needs no connection to wake it");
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
            return connect(new InetSocketAddress(address, port));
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
