package org.gridspace.tracker;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Closes a connection that sends too much before it is allowed to stay. It must precede the TLS handler, which buffers
 * all input while a step of the handshake waits for a thread. Confined to the port's thread.
 */
final class PendingInputLimit extends ChannelInboundHandlerAdapter {
    private static final int MAX_BYTES = 64 << 10;

    private final Connections.Connection connection;
    private long receivedBytes;

    PendingInputLimit(Connections.Connection connection) {
        this.connection = connection;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (connection.isPending() && message instanceof ByteBuf bytes) {
            receivedBytes += bytes.readableBytes();
            if (receivedBytes > MAX_BYTES) {
                bytes.release();
                connection.close("it sends too much before it is admitted");
                return;
            }
        }
        context.fireChannelRead(message);
    }
}
