package org.gridspace.viewer.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.timeout.IdleStateHandler;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.keys.Keyless;
import org.gridspace.keys.Membership;
import org.jspecify.annotations.Nullable;

/** Makes requests of a connection's bytes, with TLS if it begins so, and bounds what those can cost who haven't logged in. Confined to the event loop. */
final class Porch {
    private static final int MOST_LINE = 4096;

    /** A browser keeps up to 180 cookies of 4 kB for a host name, and sends those of every program at localhost. */
    private static final int MOST_HEADERS = 1 << 20;

    private static final int MOST_HEADERS_FROM_AFAR = 64 << 10;
    private static final int MOST_STRANGERS = 256;
    private static final int IDLE_SECONDS = 90;

    private final @Nullable Membership keys;
    private final boolean isFromAfar;

    /** The oldest first. */
    private final Set<Channel> strangers = new LinkedHashSet<>();

    Porch(@Nullable Membership keys, boolean isFromAfar) {
        this.keys = keys;
        this.isFromAfar = isFromAfar;
    }

    void receive(Channel channel, Gate gate) {
        if (keys != null) {
            if (strangers.size() >= MOST_STRANGERS) {
                strangers.iterator().next().close();
            }
            strangers.add(channel);
            channel.closeFuture().addListener(closed -> strangers.remove(channel));
            channel.pipeline().addLast(new FirstByte(keys));
        }
        channel.pipeline()
                .addLast(new IdleStateHandler(IDLE_SECONDS, 0, 0))
                .addLast(new HttpServerCodec(new HttpDecoderConfig()
                        .setMaxInitialLineLength(MOST_LINE)
                        .setMaxHeaderSize(isFromAfar ? MOST_HEADERS_FROM_AFAR : MOST_HEADERS)))
                .addLast(new Requests(request -> {
                    boolean isKnown = gate.mayLook(request);
                    if (isKnown) {
                        strangers.remove(channel);
                    }
                    return isKnown;
                }));
    }

    private static final class FirstByte extends ByteToMessageDecoder {
        private final Membership keys;

        FirstByte(Membership keys) {
            this.keys = keys;
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
            if (in.getByte(in.readerIndex()) == Keyless.TLS_FIRST_BYTE) {
                context.pipeline().replace(this, "tls", new SslHandler(keys.engine(null)));
            } else {
                context.pipeline().remove(this);
            }
        }
    }
}
