package org.gridspace.server.net;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.AuthRequest;
import org.gridspace.keys.AuthResponse;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.PlaintextRejection;

/**
 * Authenticates incoming connections in a secured grid before they reach the space. Performs the TLS handshake, reads
 * the {@link AuthRequest} and replies with a {@link AuthResponse}. Also limits the number of pending connections and of
 * connections per member, and closes the connections of revoked members. Confined to the accepting event loop.
 */
final class ConnectionAuthenticator implements AutoCloseable {
    /** The authenticated member of an admitted connection. */
    static final AttributeKey<Member> MEMBER = AttributeKey.valueOf("gridspace.member");

    private static final Logger LOG = System.getLogger(ConnectionAuthenticator.class.getName());

    private final MemberCredentials keys;
    private final ConnectionLimits limits;
    private final Runnable removeRevocationListener;
    private final HandshakeQueue handshakes = new HandshakeQueue();
    /** Connections that are not authenticated yet, oldest first. */
    private final Set<Channel> waiting = new LinkedHashSet<>();
    /** Admitted connections by member name. Concurrent, because connections move to other event loops. */
    private final Map<String, Set<Channel>> admitted = new ConcurrentHashMap<>();

    ConnectionAuthenticator(MemberCredentials keys, ConnectionLimits limits) {
        this.keys = keys;
        this.limits = limits;
        this.removeRevocationListener =
                keys.onRevocation(() -> admitted.values().forEach(all -> all.forEach(this::closeIfRevoked)));
    }

    private void closeIfRevoked(Channel channel) {
        if (keys.isRevoked(channel.attr(MEMBER).get())) {
            channel.close();
        }
    }

    /** Authenticates a new connection and runs {@code enter} if its member is admitted. */
    void receive(Channel channel, Runnable enter) {
        if (waiting.size() >= ConnectionLimits.MAX_PENDING) {
            Channel oldest = waiting.iterator().next();
            waiting.remove(oldest);
            oldest.close();
        }
        waiting.add(channel);
        var timeout = channel.eventLoop()
                .schedule(() -> channel.close(), limits.handshake().toNanos(), TimeUnit.NANOSECONDS);
        ChannelFutureListener left = closed -> {
            timeout.cancel(false);
            waiting.remove(channel);
        };
        channel.closeFuture().addListener(left);
        channel.pipeline().addLast(new TlsDetector()).addLast(new AdmissionDecoder(() -> {
            channel.closeFuture().removeListener(left);
            timeout.cancel(false);
            waiting.remove(channel);
            enter.run();
        }));
    }

    /** Rejects connections that do not start with TLS, before any handshake work is done. */
    private final class TlsDetector extends ByteToMessageDecoder {
        private boolean isRefused;

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (!isRefused && in.getByte(in.readerIndex()) == PlaintextRejection.TLS_FIRST_BYTE) {
                var tls = new SslHandler(keys.engine(null), handshakes.executorFor(context.channel()));
                context.pipeline().replace(this, "tls", tls);
                return;
            }
            in.skipBytes(in.readableBytes());
            if (!isRefused) {
                isRefused = true;
                context.writeAndFlush(Unpooled.wrappedBuffer(PlaintextRejection.response()))
                        .addListener(ChannelFutureListener.CLOSE);
            }
        }
    }

    private final class AdmissionDecoder extends ByteToMessageDecoder {
        private final Runnable enter;
        private boolean isAnswered;

        AdmissionDecoder(Runnable enter) {
            this.enter = enter;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws IOException {
            if (isAnswered) {
                in.skipBytes(in.readableBytes());
                return;
            }
            int length = in.readableBytes() < Integer.BYTES ? 0 : in.getInt(in.readerIndex());
            int after = in.readableBytes() - Integer.BYTES - length;
            if (length >= 0 && length <= AuthRequest.MAX_BYTES && after < 0) {
                return;
            }
            isAnswered = true;
            Channel channel = context.channel();
            try {
                Member member = keys.admit(
                        context.pipeline().get(SslHandler.class).engine().getSession());
                if (after != 0) {
                    throw new NotAdmitted(
                            "protocol error: the client must send one authentication request and wait for the reply");
                }
                AuthRequest authRequest = AuthRequest.read(
                        in.skipBytes(Integer.BYTES).readSlice(length).nioBuffer());
                count(member, channel);
                welcome(channel, authRequest);
            } catch (NotAdmitted e) {
                byte[] refusal = AuthResponse.refused(e).frame();
                channel.writeAndFlush(Unpooled.wrappedBuffer(refusal)).addListener(ChannelFutureListener.CLOSE);
            }
        }

        private void welcome(Channel channel, AuthRequest authRequest) throws NotAdmitted {
            if (authRequest.purpose() != AuthRequest.Purpose.ENTER) {
                throw new NotAdmitted(
                        "this address belongs to a space host, not a tracker; use the tracker's port (4160 by default)");
            }
            String way = AuthRequest.localRoute(
                    (InetSocketAddress) channel.remoteAddress(), (InetSocketAddress) channel.localAddress());
            boolean isNear = !way.isEmpty() && way.equals(authRequest.text());
            AuthResponse authResponse =
                    keys.authResponse(authRequest, isNear ? AuthResponse.Kind.PLAIN : AuthResponse.Kind.WELCOME, "");
            channel.writeAndFlush(Unpooled.wrappedBuffer(authResponse.frame()));
            if (isNear) {
                channel.pipeline().remove(SslHandler.class);
            }
            channel.pipeline().remove(this);
            enter.run();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            LOG.log(Level.DEBUG, "TLS handshake with " + context.channel().remoteAddress() + " failed: " + cause);
            context.close();
        }
    }

    /**
     * Counts a connection towards its member's limit. A connection above the limit is closed without a rejection
     * message, so that the client may retry.
     */
    private void count(Member member, Channel channel) throws IOException {
        Set<Channel> memberChannels = admitted.computeIfAbsent(member.name(), name -> ConcurrentHashMap.newKeySet());
        if (memberChannels.size() >= limits.connectionsOf(member)) {
            throw new IOException(member + " has reached its limit of " + memberChannels.size() + " connections");
        }
        channel.attr(MEMBER).set(member);
        memberChannels.add(channel);
        channel.closeFuture().addListener(closed -> memberChannels.remove(channel));
        closeIfRevoked(channel);
    }

    @Override
    public void close() {
        removeRevocationListener.run();
        handshakes.close();
    }
}
