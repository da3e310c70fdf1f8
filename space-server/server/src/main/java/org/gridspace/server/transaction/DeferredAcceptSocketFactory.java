package org.gridspace.server.transaction;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import org.gridspace.jeri.BoundServerSocketFactory;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberServerSocket;
import org.jspecify.annotations.Nullable;

/**
 * Creates server sockets that accept no connections until all of the space's transaction participants have been
 * exported again after a restart. A transaction manager that finds its participant missing would assume that the
 * participant has already committed the transaction. Each space has its own instance and does not share the port with
 * other spaces. Thread-safe.
 */
final class DeferredAcceptSocketFactory extends BoundServerSocketFactory {
    private final CountDownLatch complete = new CountDownLatch(1);
    private volatile @Nullable ServerSocket latest;

    DeferredAcceptSocketFactory(String host, Identity identity) {
        super(host, identity);
    }

    @Override
    public ServerSocket createServerSocket() throws IOException {
        var socket = new MemberServerSocket(identity(), null) {
            @Override
            public Socket accept() throws IOException {
                try {
                    complete.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new InterruptedIOException("interrupted while waiting to accept connections");
                }
                return super.accept();
            }
        };
        latest = socket;
        return socket;
    }

    /** Avoids the default ports, where another service could answer the manager while this space is not listening. */
    @Override
    public ServerSocket createServerSocket(int port, int backlog, InetAddress address) throws IOException {
        return listen(address, port, backlog);
    }

    /** Starts accepting connections. */
    void startAccepting() {
        complete.countDown();
    }

    /** Returns the port of the server socket, or 0 if it is not bound. */
    int port() {
        ServerSocket socket = latest;
        return socket == null ? 0 : Math.max(0, socket.getLocalPort());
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
