package org.gridspace.keys;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * A socket that is upgraded to mutual TLS after it connects. Once authenticated, its remote address identifies the peer
 * member, and reads fail if that member is revoked.
 */
public class MemberSocket extends Socket {
    /** Timeout for each step of a handshake. */
    public static final int HANDSHAKE_MILLIS = 10_000;

    static final int CONNECT_MILLIS = 3_000;

    private volatile @Nullable SSLSocket tls;
    private volatile @Nullable Peer peer;

    private record Peer(Member member, MemberCredentials keys) {
        void requireNotRevoked() throws NotAdmitted {
            if (keys.isRevoked(member)) {
                throw MemberCredentials.revocationOf(member);
            }
        }
    }

    /** Creates an unconnected socket. */
    public MemberSocket() {}

    /**
     * Authenticates with the tracker or host to which this socket is connected.
     *
     * @throws NotAdmitted if either side rejects the other
     */
    public final void enter(MemberCredentials keys, int timeoutMillis) throws IOException {
        knock(keys, keys.authRequest(""), true, timeoutMillis);
    }

    final AuthResponse knock(MemberCredentials keys, AuthRequest authRequest, boolean mustServe, int timeoutMillis)
            throws IOException {
        int before = getSoTimeout();
        SSLSession session = handshake(keys.context(), timeoutMillis);
        Member server = keys.admitServer(remoteAddress(), session, mustServe);
        AuthResponse authResponse = exchange(authRequest);
        keys.updateRevocationList(authResponse);
        admitted(server, keys);
        setSoTimeout(before);
        return authResponse;
    }

    /** Performs the TLS handshake as the client. */
    final SSLSession handshake(SSLContext context, int timeoutMillis) throws IOException {
        setSoTimeout(timeoutMillis);
        try {
            return secure((SSLSocket) context.getSocketFactory()
                    .createSocket(this, remoteAddress().host(), getPort(), true));
        } catch (IOException e) {
            throw NotAdmitted.ofHandshake(remoteAddress(), e);
        }
    }

    /** Performs the TLS handshake as the server, which has already consumed the first byte. */
    final SSLSession handshake(SSLContext context) throws IOException {
        var first = new ByteArrayInputStream(new byte[] {PlaintextRejection.TLS_FIRST_BYTE});
        return secure((SSLSocket) context.getSocketFactory().createSocket(this, first, true));
    }

    private SSLSession secure(SSLSocket layered) throws IOException {
        setTcpNoDelay(true);
        layered.setSSLParameters(Tls.parameters());
        layered.startHandshake();
        tls = layered;
        return layered.getSession();
    }

    final AuthResponse exchange(AuthRequest authRequest) throws IOException {
        getOutputStream().write(authRequest.frame());
        return AuthResponse.read(remoteAddress(), readFrame(AuthResponse.MAX_BYTES));
    }

    /** Reads one length-prefixed message. */
    final ByteBuffer readFrame(int mostBytes) throws IOException {
        var in = new DataInputStream(getInputStream());
        int length = in.readInt();
        if (length < 0 || length > mostBytes) {
            throw new IOException(
                    remoteAddress() + " does not use the Gridspace protocol; check the address and the port");
        }
        var bytes = new byte[length];
        in.readFully(bytes);
        return ByteBuffer.wrap(bytes);
    }

    final void admitted(Member member, MemberCredentials keys) {
        peer = new Peer(member, keys);
    }

    private HostPort remoteAddress() {
        return new HostPort(super.getInetAddress().getHostAddress(), getPort());
    }

    @Override
    public final InetAddress getInetAddress() {
        Peer known = peer;
        return known == null ? super.getInetAddress() : known.member.at(super.getInetAddress());
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
        SSLSocket layered = tls;
        return layered == null ? super.getOutputStream() : layered.getOutputStream();
    }

    @Override
    public InputStream getInputStream() throws IOException {
        SSLSocket layered = tls;
        Peer known = peer;
        InputStream in = layered == null ? super.getInputStream() : layered.getInputStream();
        return known == null
                ? in
                : new FilterInputStream(in) {
                    @Override
                    public int read() throws IOException {
                        int read = super.read();
                        known.requireNotRevoked();
                        return read;
                    }

                    @Override
                    public int read(byte[] bytes, int from, int length) throws IOException {
                        int read = super.read(bytes, from, length);
                        known.requireNotRevoked();
                        return read;
                    }
                };
    }
}
