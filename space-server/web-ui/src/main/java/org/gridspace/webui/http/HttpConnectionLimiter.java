package org.gridspace.webui.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.PlaintextRejection;
import org.jspecify.annotations.Nullable;

/**
 * Sets up TLS detection and HTTP decoding for a connection, and limits the connections and request sizes of anonymous
 * users and of guests (users who logged in with a {@link ConsoleLoginLink}). Confined to the event loop.
 */
final class HttpConnectionLimiter {
    static final int MAX_REQUEST_LINE = 4096;

    /**
     * Large, because a browser stores up to 180 cookies of 4 kB per host name and sends the cookies of every
     * application on localhost.
     */
    private static final int MAX_HEADER_BYTES = 1 << 20;

    private static final int MAX_REMOTE_HEADER_BYTES = 64 << 10;
    private static final int MAX_ANONYMOUS_CONNECTIONS = 256;
    private static final int MAX_CONNECTIONS_PER_GUEST = 64;
    private static final int MAX_ANONYMOUS_BODY_BYTES = 4 << 10;
    private static final int MAX_GUEST_BODY_BYTES = 512 << 10;
    private static final int IDLE_SECONDS = 90;

    private final @Nullable MemberCredentials keys;
    private final boolean isRemotelyReachable;

    /** Open connections by member name, oldest first. Anonymous connections are under the empty name. */
    private final Map<String, Set<Channel>> connections = new HashMap<>();

    HttpConnectionLimiter(@Nullable MemberCredentials keys, boolean isRemotelyReachable) {
        this.keys = keys;
        this.isRemotelyReachable = isRemotelyReachable;
    }

    void receive(Channel channel, Function<HttpMessage, @Nullable BrowserLogin> logins) {
        count(channel, "", MAX_ANONYMOUS_CONNECTIONS);
        channel.closeFuture().addListener(closed -> forget(channel));
        if (keys != null) {
            channel.pipeline().addLast(new TlsDetector(keys));
        }
        channel.pipeline()
                .addLast(new IdleStateHandler(IDLE_SECONDS, 0, 0))
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(MAX_REQUEST_LINE)
                        .setMaxHeaderSize(isRemotelyReachable ? MAX_REMOTE_HEADER_BYTES : MAX_HEADER_BYTES)))
                .addLast(new LimitedRequestAggregator(request -> admit(channel, logins.apply(request))));
    }

    /** Counts a connection for its member and returns the maximum size of its request body in bytes. */
    private int admit(Channel channel, @Nullable BrowserLogin who) {
        if (who == null) {
            return MAX_ANONYMOUS_BODY_BYTES;
        }
        forget(channel);
        if (!who.isGuest()) {
            return LimitedRequestAggregator.MAX_BODY_BYTES;
        }
        count(channel, Objects.requireNonNull(who.member()).name(), MAX_CONNECTIONS_PER_GUEST);
        return MAX_GUEST_BODY_BYTES;
    }

    private void count(Channel channel, String member, int most) {
        Set<Channel> channels = connections.computeIfAbsent(member, name -> new LinkedHashSet<>());
        channels.add(channel);
        if (channels.size() > most) {
            channels.iterator().next().close();
        }
    }

    private void forget(Channel channel) {
        connections.values().forEach(channels -> channels.remove(channel));
    }

    private static final class TlsDetector extends ByteToMessageDecoder {
        private final MemberCredentials keys;

        TlsDetector(MemberCredentials keys) {
            this.keys = keys;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.getByte(in.readerIndex()) == PlaintextRejection.TLS_FIRST_BYTE) {
                context.pipeline().replace(this, "tls", new SslHandler(keys.engine(null)));
            } else {
                context.pipeline().remove(this);
            }
        }
    }
}
