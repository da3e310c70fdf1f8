package org.gridspace.server.replication.ratis;

import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.Channel;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelHandlerContext;
import org.apache.ratis.thirdparty.io.netty.channel.ChannelInboundHandlerAdapter;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.thirdparty.io.netty.channel.ReflectiveChannelFactory;
import org.apache.ratis.thirdparty.io.netty.channel.ServerChannel;
import org.apache.ratis.util.NettyUtils;
import org.gridspace.keys.Identity;

/**
 * Provides the Netty event loops for a host's replication port. Ratis could create equivalent event loops itself, but
 * it waits for a quiet period of two seconds when it stops them. That wait would delay closing the host.
 */
public final class HostEventLoops implements GrpcServices.Customizer, AutoCloseable {
    private static final int WORKERS = 2;

    private final List<EventLoopGroup> groups = new CopyOnWriteArrayList<>();

    private final Identity identity;

    /** Creates the event loops of a port that closes the connections which the identity excludes. */
    public HostEventLoops(Identity identity) {
        this.identity = identity;
    }

    @Override
    public NettyServerBuilder customize(NettyServerBuilder server, EnumSet<GrpcServices.Type> types) {
        EventLoopGroup boss = NettyUtils.newEventLoopGroup("gridspace-hosts-boss", 1, true);
        EventLoopGroup workers = NettyUtils.newEventLoopGroup("gridspace-hosts", WORKERS, true);
        groups.addAll(List.of(boss, workers));
        var channels = new ReflectiveChannelFactory<>(NettyUtils.getServerChannelClass(workers));
        return server.channelFactory(() -> guarded(channels.newChannel()))
                .bossEventLoopGroup(boss)
                .workerEventLoopGroup(workers);
    }

    private ServerChannel guarded(ServerChannel listening) {
        listening.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                var accepted = (Channel) message;
                if (identity.excludes(accepted.localAddress(), accepted.remoteAddress())) {
                    accepted.unsafe().closeForcibly(); // it has no event loop yet
                } else {
                    context.fireChannelRead(accepted);
                }
            }
        });
        return listening;
    }

    /** Stops the event loops without a quiet period. */
    @Override
    public void close() {
        groups.forEach(group -> group.shutdownGracefully(0, 1, TimeUnit.SECONDS));
    }
}
