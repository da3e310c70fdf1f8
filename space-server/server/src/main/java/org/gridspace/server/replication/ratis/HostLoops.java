package org.gridspace.server.replication.ratis;

import java.util.EnumSet;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.server.GrpcServices;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.util.NettyUtils;

/**
 * The threads that serve a host's port for other hosts. Ratis would make the same, but it lets them rest for two seconds before it ends them, and whoever closes the host has to wait.
 */
public final class HostLoops implements GrpcServices.Customizer, AutoCloseable {
    private static final int WORKERS = 2;

    private final EventLoopGroup boss = NettyUtils.newEventLoopGroup("gridspace-hosts-boss", 1, true);
    private final EventLoopGroup workers = NettyUtils.newEventLoopGroup("gridspace-hosts", WORKERS, true);

    @Override
    public NettyServerBuilder customize(NettyServerBuilder server, EnumSet<GrpcServices.Type> types) {
        return server.channelType(NettyUtils.getServerChannelClass(workers))
                .bossEventLoopGroup(boss)
                .workerEventLoopGroup(workers);
    }

    /** Nothing is served any more. */
    @Override
    public void close() {
        boss.shutdownGracefully(0, 1, TimeUnit.SECONDS);
        workers.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
