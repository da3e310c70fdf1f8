package org.gridspace.keys;

import java.io.IOException;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.SocketFactory;
import org.gridspace.annotation.Internal;
import org.gridspace.annotation.PublicApi;
import org.jspecify.annotations.Nullable;

/**
 * A socket factory that lets Jini programs connect with this machine's credentials: {@code new
 * LookupLocator("10.0.0.1", 4160, new GridSockets())}. All proxies obtained through such a locator use the credentials
 * automatically. On a machine without credentials, the factory creates plain sockets. Immutable.
 */
@PublicApi
public final class GridSockets extends SocketFactory implements Serializable {
    private static final long serialVersionUID = 1L;

    /** Whether the peer must be a tracker or a host. */
    private final boolean mustServe;

    /** The identity to connect with, or null for the default of the process, as in a deserialized factory. */
    private final transient @Nullable Identity identity;

    /** Creates a factory for connections to trackers and hosts. */
    public GridSockets() {
        this(true, null);
    }

    private GridSockets(boolean mustServe, @Nullable Identity identity) {
        this.mustServe = mustServe;
        this.identity = identity;
    }

    /** Returns a factory for connections to any member, as needed for callback objects. */
    @Internal
    public static GridSockets toAnyMember() {
        return new GridSockets(false, null);
    }

    /** Returns a factory for connections to any member that are made with the given identity. */
    @Internal
    public static GridSockets toAnyMember(Identity identity) {
        return new GridSockets(false, identity);
    }

    /** Returns a factory for connections to trackers and hosts that are made with the given identity. */
    @Internal
    public static GridSockets toServers(Identity identity) {
        return new GridSockets(true, identity);
    }

    /** Returns a factory for the same peers that connects with the given identity. The identity is not serialized. */
    @Internal
    public GridSockets as(Identity other) {
        return new GridSockets(mustServe, other);
    }

    @Override
    public Socket createSocket() {
        return watched(WatchedSocket.UNLIMITED);
    }

    /** Returns an unconnected socket that closes itself if the peer leaves it unanswered for the given time. */
    Socket watched(long silenceMillis) {
        MemberCredentials keys = (identity == null ? ProcessCredentials.identity() : identity).credentials();
        return new WatchedSocket(keys, mustServe, silenceMillis);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return createSocket(InetAddress.getByName(host), port);
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connect(createSocket(), host, port, null, 0);
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return createSocket(InetAddress.getByName(host), port, local, localPort);
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return connect(createSocket(), host, port, local, localPort);
    }

    /** Binds and connects a socket, and closes it if that fails. A null local address means any address. */
    static Socket connect(Socket socket, InetAddress host, int port, @Nullable InetAddress local, int localPort)
            throws IOException {
        try {
            socket.bind(new InetSocketAddress(local, localPort));
            socket.connect(new InetSocketAddress(host, port));
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /**
     * Compares identities by reference. River shares connections between equal factories, and a newly loaded copy of
     * the credentials must not use the connections of an earlier one.
     */
    @SuppressWarnings("ReferenceEquality")
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof GridSockets sockets && sockets.mustServe == mustServe && sockets.identity == identity;
    }

    @Override
    public int hashCode() {
        return Boolean.hashCode(mustServe);
    }
}
