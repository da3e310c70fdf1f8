package org.gridspace.keys;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLSession;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * A server socket that returns only connections from authenticated members, after their TLS handshake. Without
 * credentials it is a plain server socket, unless its identity is private. Each handshake runs on its own thread. If too many are pending, the oldest
 * is dropped, so that idle connections cannot lock out other clients. Thread-safe.
 */
public class MemberServerSocket extends ServerSocket {
    private static final Logger LOG = System.getLogger(MemberServerSocket.class.getName());
    private static final int MAX_PENDING_HANDSHAKES = 256;
    private static final int DRAIN_TIMEOUT_MILLIS = 1_000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Identity identity;
    private final @Nullable CertificateService desk;
    /** Sockets with a handshake in progress, oldest first. Guarded by itself. */
    private final Set<Socket> handshaking = new LinkedHashSet<>();

    /** Authenticated sockets for {@link #accept}. An empty element signals that this server socket is closed. */
    private final BlockingQueue<Optional<Socket>> admitted = new LinkedBlockingQueue<>();

    private boolean isOpened; // guarded by waiting

    /**
     * Creates an unbound server socket.
     *
     * @param desk handles join and renewal requests; null if this process does not have the certificate authority
     */
    public MemberServerSocket(Identity identity, @Nullable CertificateService desk) throws IOException {
        this.identity = identity;
        this.desk = desk;
    }

    /** Creates a server socket with the given identity and binds it. Port 0 selects a free port. */
    public static MemberServerSocket at(String host, int port, Identity identity) throws IOException {
        var server = new MemberServerSocket(identity, null);
        try {
            server.bind(new InetSocketAddress(host, port));
            return server;
        } catch (IOException e) {
            server.close();
            throw e;
        }
    }

    @Override
    public Socket accept() throws IOException {
        MemberCredentials credentials = identity.credentials();
        if (credentials == null) {
            Socket socket = super.accept();
            while (closeIfExcluded(socket)) {
                socket = super.accept();
            }
            return socket;
        }
        synchronized (handshaking) {
            if (!isOpened) {
                isOpened = true;
                start(() -> listen(credentials));
            }
        }
        try {
            Optional<Socket> next = admitted.take();
            if (next.isEmpty()) {
                admitted.add(next);
            }
            return next.orElseThrow(() -> new SocketException("Socket closed"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for a connection");
        }
    }

    private boolean closeIfExcluded(Socket socket) {
        boolean isExcluded = identity.excludes(socket.getLocalSocketAddress(), socket.getRemoteSocketAddress());
        if (isExcluded) {
            Sockets.closeQuietly(socket);
        }
        return isExcluded;
    }

    private void start(Runnable task) {
        DaemonThreads.start("gridspace-door-" + getLocalPort(), task);
    }

    private void listen(MemberCredentials credentials) {
        while (!isClosed()) {
            var socket = new MemberSocket();
            try {
                implAccept(socket);
            } catch (IOException | SecurityException e) {
                LOG.log(Level.DEBUG, "cannot accept a connection from a member of the grid", e);
                LockSupport.parkNanos(PAUSE_NANOS); // for example, too many open files
                continue;
            }
            if (closeIfExcluded(socket)) {
                continue;
            }
            synchronized (handshaking) {
                if (handshaking.size() >= MAX_PENDING_HANDSHAKES) {
                    Socket oldest = handshaking.iterator().next();
                    handshaking.remove(oldest);
                    Sockets.closeQuietly(oldest);
                }
                handshaking.add(socket);
            }
            start(() -> receive(credentials, socket));
        }
    }

    private void receive(MemberCredentials credentials, MemberSocket socket) {
        AuthRequest.Purpose purpose = null;
        try {
            purpose = authenticate(credentials, socket);
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "handshake with " + socket.getRemoteSocketAddress() + " failed", e);
        } finally {
            synchronized (handshaking) {
                boolean isIn = handshaking.remove(socket) && !isClosed();
                if (isIn && purpose == AuthRequest.Purpose.ENTER) {
                    admitted.add(Optional.of(socket));
                } else {
                    Sockets.closeQuietly(socket);
                }
            }
        }
    }

    /** Authenticates a client and returns the purpose of its connection, or null if the connection is to end. */
    private AuthRequest.@Nullable Purpose authenticate(MemberCredentials credentials, MemberSocket socket)
            throws IOException {
        socket.setSoTimeout(MemberSocket.HANDSHAKE_MILLIS);
        int first = socket.getInputStream().read();
        if (first != PlaintextRejection.TLS_FIRST_BYTE) {
            socket.getOutputStream().write(PlaintextRejection.response());
            socket.shutdownOutput();
            socket.setSoTimeout(DRAIN_TIMEOUT_MILLIS); // closing with unread input would discard the response
            socket.getInputStream().readNBytes(AuthRequest.MAX_BYTES);
            return null;
        }
        if (desk != null) {
            desk.renewOwnCertificateIfDue();
        }
        SSLSession session = socket.handshake(credentials.context());
        AuthRequest authRequest = AuthRequest.read(socket.readFrame(AuthRequest.MAX_BYTES));
        var admission = Admission.of(authRequest, session, socket.getInetAddress(), credentials, desk);
        socket.getOutputStream().write(admission.response().frame());
        socket.setSoTimeout(0);
        Member member = admission.member();
        if (member == null) {
            return null;
        }
        socket.admitted(member, credentials);
        return authRequest.purpose();
    }

    @Override
    public void close() throws IOException {
        super.close();
        synchronized (handshaking) {
            handshaking.forEach(Sockets::closeQuietly);
            admitted.forEach(each -> each.ifPresent(Sockets::closeQuietly));
            admitted.add(Optional.empty());
        }
    }
}
