package org.gridspace.server.net;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.SocketAddress;

/**
 * Forwards one direction of a JERI (Jini remote call) connection to another channel. Reads more data only after the
 * previous data has been written. Confined to the event loop.
 */
final class JeriForwardingHandler extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = System.getLogger(JeriForwardingHandler.class.getName());

    private final Channel target;

    private JeriForwardingHandler(Channel target) {
        this.target = target;
    }

    /**
     * Starts forwarding a client connection to JERI.
     *
     * @param received the bytes that have already been read from the client
     */
    static void forward(Channel client, ByteBuf received, SocketAddress place, JeriGateway door) {
        client.config().setAutoRead(false);
        ChannelFuture binding = new Bootstrap()
                .group(client.eventLoop())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.AUTO_READ, false)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new JeriForwardingHandler(client))
                .bind(InetAddress.getLoopbackAddress(), 0);
        Channel server = binding.channel();
        client.pipeline().addLast(new JeriForwardingHandler(server));
        ChannelPromise connecting = new DefaultChannelPromise(server, client.eventLoop());
        binding.addListener(bound -> {
            if (!bound.isSuccess()) {
                connecting.setFailure(bound.cause());
                return;
            }
            Runnable forget = door.expect(
                    server.localAddress(),
                    client.attr(ConnectionAuthenticator.MEMBER).get());
            server.closeFuture().addListener(closed -> forget.run());
            server.connect(place, connecting);
        });
        connecting.addListener(connected -> {
            if (connected.isSuccess()) {
                server.read();
                send(received, server, client);
            } else {
                received.release();
                server.close();
                client.close();
            }
        });
    }

    private static void send(Object bytes, Channel to, Channel from) {
        to.writeAndFlush(bytes).addListener(sent -> {
            if (sent.isSuccess()) {
                from.read();
            } else {
                from.close();
            }
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        send(message, target, context.channel());
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        target.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.log(
                Level.DEBUG,
                "a Jini remote call (JERI) connection through the port of the space failed: {0}",
                cause.toString());
        context.close();
    }
}
