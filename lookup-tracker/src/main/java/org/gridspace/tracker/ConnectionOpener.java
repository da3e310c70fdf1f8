package org.gridspace.tracker;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLSession;
import org.gridspace.discovery.TrackerFrame;
import org.gridspace.keys.Admission;
import org.gridspace.keys.AuthRequest;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.PlaintextRejection;

/**
 * Serves the beginning of one connection to a {@link TrackerPort}: TLS and authentication in a secured grid, and then
 * a request of Jini unicast discovery. If that request opens a session, a {@link MemberSession} takes over. Confined to
 * the port's thread.
 */
final class ConnectionOpener extends ByteToMessageDecoder {
    private static final int MAX_FORMATS = 64;
    private static final int MAX_EARLY_BYTES = 4_096;

    private final TrackerPort port;
    private final Connections.Connection connection;
    private State state;

    /** The next thing that the connection waits for. */
    private enum State {
        FIRST_BYTE,
        AUTHENTICATION,
        DISCOVERY,
        /** The tracker's own answer to the last request. */
        ANSWER,
        /** The end of a rejected connection; closing with unread input would discard the rejection. */
        END
    }

    ConnectionOpener(TrackerPort port, Connections.Connection connection) {
        this(port, connection, port.keys == null ? State.DISCOVERY : State.FIRST_BYTE);
    }

    private ConnectionOpener(TrackerPort port, Connections.Connection connection, State state) {
        this.port = port;
        this.connection = connection;
        this.state = state;
    }

    private MemberCredentials keys() {
        return Objects.requireNonNull(port.keys);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws IOException {
        if (!context.channel().isActive()) {
            state = State.END;
        }
        switch (state) {
            case FIRST_BYTE -> startTls(context, in);
            case AUTHENTICATION -> readAuthRequest(context, in);
            case DISCOVERY -> readDiscoveryRequest(context, in);
            case ANSWER -> TrackerFrame.checkLength(in.readableBytes(), MAX_EARLY_BYTES);
            case END -> in.skipBytes(in.readableBytes());
        }
    }

    private void startTls(ChannelHandlerContext context, ByteBuf in) {
        if (in.getByte(in.readerIndex()) != PlaintextRejection.TLS_FIRST_BYTE) {
            state = State.END;
            connection
                    .send(PlaintextRejection.response())
                    .addListener(sent -> ((SocketChannel) context.channel()).shutdownOutput());
            return;
        }
        if (port.desk != null) {
            port.desk.renewOwnCertificateIfDue();
        }
        var tls = new SslHandler(keys().engine(null), this::runHandshakeStep);
        tls.setHandshakeTimeoutMillis(0); // pending connections have their own limit
        context.pipeline().addLast(tls, new ConnectionOpener(port, connection, State.AUTHENTICATION));
        context.pipeline().remove(this);
    }

    /** Skips the work for a client that has given up while it was waiting, so that an overload cannot sustain itself. */
    private void runHandshakeStep(Runnable step) {
        port.threads.handshakes.execute(() -> {
            if (connection.channel.isActive()) {
                step.run();
            }
        });
    }

    private void readAuthRequest(ChannelHandlerContext context, ByteBuf in) throws IOException {
        if (in.readableBytes() < Integer.BYTES) {
            return;
        }
        byte[] bytes = new byte[TrackerFrame.checkLength(in.getInt(in.readerIndex()), AuthRequest.MAX_BYTES)];
        if (in.readableBytes() < Integer.BYTES + bytes.length) {
            return;
        }
        in.skipBytes(Integer.BYTES).readBytes(bytes);
        AuthRequest request = AuthRequest.read(ByteBuffer.wrap(bytes));
        state = State.ANSWER;
        SSLSession session = context.pipeline().get(SslHandler.class).engine().getSession();
        InetAddress from = connection.address();
        port.threads.offload(
                port.threads.handshakes,
                connection,
                () -> Admission.of(request, session, from, keys(), port.desk),
                admission -> admit(context, admission, session));
    }

    private void admit(ChannelHandlerContext context, Admission admission, SSLSession tls) {
        Member member = admission.member();
        if (member == null) {
            finish(admission.response().frame());
            return;
        }
        connection.authenticated(member, certificateEnd(tls));
        connection.send(admission.response().frame());
        state = State.DISCOVERY;
        if (actualReadableBytes() > 0) {
            context.pipeline().replace(this, null, new ConnectionOpener(port, connection, state)); // reads these bytes
        }
    }

    private static Instant certificateEnd(SSLSession session) {
        try {
            return ((X509Certificate) session.getPeerCertificates()[0])
                    .getNotAfter()
                    .toInstant();
        } catch (IOException e) {
            throw new IllegalStateException("an admitted member has no certificate", e);
        }
    }

    private void readDiscoveryRequest(ChannelHandlerContext context, ByteBuf in) throws IOException {
        if (in.readableBytes() < Integer.BYTES) {
            return;
        }
        LookupService lookup = port.services().lookup();
        int version = in.getInt(in.readerIndex());
        if (version == 1) {
            in.skipBytes(Integer.BYTES);
            answer(() -> DiscoveryResponses.version1(lookup.response()));
            return;
        } else if (version != 2) {
            throw new ProtocolException("the client does not use Jini unicast discovery");
        }
        List<Long> formats = readFormats(in).orElse(null);
        if (formats == null) {
            return;
        } else if (formats.contains(TrackerFrame.SESSION_FORMAT)) {
            openSession(context, lookup);
        } else if (formats.contains(TrackerFrame.PLAIN_FORMAT)) {
            answer(() -> DiscoveryResponses.plain(lookup.response()));
        } else {
            finish(DiscoveryResponses.noCommonFormat());
        }
    }

    /** Reads a request of version 2, if it is complete. */
    private static Optional<List<Long>> readFormats(ByteBuf in) throws ProtocolException {
        int head = Integer.BYTES + Short.BYTES;
        if (in.readableBytes() < head) {
            return Optional.empty();
        }
        int count = TrackerFrame.checkLength(in.getUnsignedShort(in.readerIndex() + Integer.BYTES), MAX_FORMATS);
        if (in.readableBytes() < head + count * Long.BYTES) {
            return Optional.empty();
        }
        in.skipBytes(head);
        List<Long> formats = new ArrayList<>();
        while (formats.size() < count) {
            formats.add(in.readLong());
        }
        return Optional.of(formats);
    }

    private void openSession(ChannelHandlerContext context, LookupService lookup) throws IOException {
        Optional<String> refusal = connection.stay();
        if (refusal.isPresent()) {
            finish(DiscoveryResponses.refusal(refusal.get()));
            return;
        }
        state = State.ANSWER;
        int connections = port.connections.count();
        port.threads.offload(
                port.threads.callsOf(connection),
                connection,
                () -> DiscoveryResponses.session(connections, lookup.response()),
                greeting -> {
                    connection.send(greeting);
                    context.pipeline().replace(this, null, new MemberSession(port, connection));
                });
    }

    private void answer(Callable<byte[]> response) {
        state = State.ANSWER;
        port.threads.offload(port.threads.callsOf(connection), connection, response, this::finish);
    }

    private void finish(byte[] response) {
        state = State.END;
        connection.send(response).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        state = State.END;
        connection.close(cause.toString());
    }
}
