package org.gridspace.client.session;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.gridspace.keys.AuthRequest;
import org.gridspace.keys.AuthResponse;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.wire.FrameBuffer;

/**
 * A transport that encrypts a connection with TLS. A write produces as few TLS records as possible. A read decrypts all
 * complete records, because the selector would not wake a thread for a record that is left in the buffer.
 */
final class TlsTransport implements Transport {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);
    private static final int RECORDS = 4;

    private final SocketChannel channel;
    private final SSLEngine engine;
    private final ByteBuffer encryptedIn;
    private final ByteBuffer decryptedIn;
    private final ByteBuffer encryptedOut;
    private boolean isInboundClosed; // confined to the reading thread

    /** Waits until the channel is readable. */
    @FunctionalInterface
    interface ReadWaiter {
        void await() throws IOException;
    }

    private TlsTransport(SocketChannel channel, SSLEngine engine) {
        this.channel = channel;
        this.engine = engine;
        int record = engine.getSession().getPacketBufferSize();
        this.encryptedIn = ByteBuffer.allocate(RECORDS * record);
        this.decryptedIn = ByteBuffer.allocate(record);
        this.encryptedOut = ByteBuffer.allocate(RECORDS * record).flip();
    }

    /**
     * Performs the TLS handshake with a host and authenticates. A connection within one machine may continue without
     * encryption once both sides have proved their identity.
     *
     * @throws NotAdmitted if either side rejects the other
     */
    static Transport enter(SocketChannel channel, MemberCredentials keys, Endpoint place, ReadWaiter waiting)
            throws IOException {
        var server = (InetSocketAddress) channel.getRemoteAddress();
        var line = new TlsTransport(channel, keys.engine(server));
        var frames = new FrameBuffer();
        try {
            line.handshake(frames, waiting);
        } catch (IOException e) {
            throw NotAdmitted.ofHandshake(place, e);
        }
        keys.admitServer(place, line.engine.getSession(), true);
        String way = AuthRequest.localRoute((InetSocketAddress) channel.getLocalAddress(), server);
        line.sendFully(ByteBuffer.wrap(keys.authRequest(way).frame()));
        while (frames.size() < Integer.BYTES || frames.size() - Integer.BYTES < frames.nextLength()) {
            if (frames.size() > AuthResponse.MAX_BYTES) {
                throw new IOException(place + " does not use the Gridspace protocol");
            }
            line.awaitAndRead(frames, waiting);
        }
        AuthResponse authResponse =
                AuthResponse.read(place, ByteBuffer.wrap(frames.drain()).position(Integer.BYTES));
        keys.updateRevocationList(authResponse);
        return authResponse.kind() == AuthResponse.Kind.PLAIN && !way.isEmpty() ? Transport.plain(channel) : line;
    }

    private void handshake(FrameBuffer frames, ReadWaiter waiting) throws IOException {
        engine.beginHandshake();
        while (engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING) {
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                encrypt(NOTHING);
                sendFully(NOTHING);
            } else if (!decrypt(frames)) {
                awaitAndRead(frames, waiting);
            }
        }
    }

    /** Writes a handshake message, which is small enough to fit into the socket buffer of a new connection. */
    private void sendFully(ByteBuffer bytes) throws IOException {
        if (!write(bytes)) {
            throw new IOException("cannot send the TLS handshake because the peer is not reading");
        }
    }

    private void awaitAndRead(FrameBuffer frames, ReadWaiter waiting) throws IOException {
        waiting.await();
        if (read(frames) < 0) {
            throw new EOFException("the space closed the connection");
        }
    }

    @Override
    public int read(FrameBuffer frames) throws IOException {
        int read = isInboundClosed ? -1 : channel.read(encryptedIn);
        if (read > 0) {
            decrypt(frames);
        }
        return read;
    }

    /** Decrypts all complete records that have been received, and returns whether there were any. */
    private boolean decrypt(FrameBuffer frames) throws SSLException {
        encryptedIn.flip();
        while (encryptedIn.hasRemaining() && unwrap().bytesConsumed() > 0) {
            frames.append(decryptedIn.flip());
            decryptedIn.clear();
        }
        boolean any = encryptedIn.position() > 0;
        encryptedIn.compact();
        return any;
    }

    @Override
    public boolean write(ByteBuffer bytes) throws IOException {
        while (true) {
            if (encryptedOut.hasRemaining()) {
                channel.write(encryptedOut);
            }
            if (encryptedOut.hasRemaining() || !bytes.hasRemaining()) {
                return !encryptedOut.hasRemaining();
            }
            encrypt(bytes);
        }
    }

    /** Encrypts as many bytes as fit into the output buffer. */
    private void encrypt(ByteBuffer bytes) throws SSLException {
        encryptedOut.clear();
        do {
            SSLEngineResult result = wrap(bytes);
            if (result.getStatus() != SSLEngineResult.Status.OK
                    || bytes.hasRemaining() && result.bytesProduced() == 0) {
                throw new SSLException("the connection was closed");
            }
        } while (bytes.hasRemaining() && encryptedOut.remaining() >= encryptedOut.capacity() / RECORDS);
        encryptedOut.flip();
    }

    /**
     * Encrypts one record. The reader and the writer synchronize on this object rather than on the engine's own lock,
     * because a thread that waits for that lock consumes an unpark that was meant for {@link ReplyReader}.
     */
    private synchronized SSLEngineResult wrap(ByteBuffer bytes) throws SSLException {
        return runTasks(engine.wrap(bytes, encryptedOut));
    }

    private synchronized SSLEngineResult unwrap() throws SSLException {
        SSLEngineResult result = runTasks(engine.unwrap(encryptedIn, decryptedIn));
        isInboundClosed |= result.getStatus() == SSLEngineResult.Status.CLOSED;
        return result;
    }

    private SSLEngineResult runTasks(SSLEngineResult result) {
        if (result.getHandshakeStatus() == HandshakeStatus.NEED_TASK) {
            for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
                task.run();
            }
        }
        return result;
    }
}
