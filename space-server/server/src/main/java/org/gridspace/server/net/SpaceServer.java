package org.gridspace.server.net;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.server.access.SpaceAccessControl;
import org.gridspace.server.chunk.ChunkService;
import org.gridspace.server.delivery.DirectEventDelivery;
import org.gridspace.server.demand.DemandMonitor;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.service.CapturedSnapshot;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.server.transaction.TwoPhaseCommitDriver;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Serves a space on a TCP port and takes part in Jini transactions. The engine, the connections and the acceptor share
 * one event loop thread, so a request is read, applied and answered without a thread hand-off. Thread-safe.
 */
public final class SpaceServer implements AutoCloseable {
    private static final Logger LOG = System.getLogger(SpaceServer.class.getName());
    private static final CommandLog.Factory IN_MEMORY = (replica, thread, port) -> new MemoryLog(replica);
    private static final int BACKLOG = 1024;
    private static final int LOW_WATER_BYTES = 256 << 10;
    private static final int HIGH_WATER_BYTES = 1 << 20;
    private static final long FAREWELL_MILLIS = 1000;
    private static final long SHUTDOWN_MILLIS = 1000;

    static {
        ChannelIds.initialize();
    }

    private final SpaceAddress address;
    private final EventLoopGroup group;
    private final @Nullable Channel listening;
    private final ChannelGroup accepted;
    private final SpaceEventLoop loop;
    private final TwoPhaseCommitDriver commitDriver;
    private final @Nullable DirectEventDelivery delivery;

    private SpaceServer(
            SpaceAddress address,
            EventLoopGroup group,
            @Nullable Channel listening,
            ChannelGroup accepted,
            SpaceEventLoop loop,
            SpaceServerConfig config) {
        this.address = address;
        this.group = group;
        this.listening = listening;
        this.accepted = accepted;
        this.loop = loop;
        this.commitDriver = commitDriver(config, address.port(), loop);
        loop.registry().open(loop);
        group.next().execute(() -> {
            loop.service().start();
            loop.service().performWith(commitDriver);
        });
        this.delivery = delivery(config, address, group.next(), loop);
    }

    /**
     * Starts a server for an empty in-memory space.
     *
     * @throws BindException if the port is in use; the message names the host and port
     * @throws IOException if the host is unknown or is not an address of this machine
     */
    public static SpaceServer start(SpaceServerConfig config) throws IOException {
        return start(config, Polling.DEFAULT);
    }

    /**
     * Starts a server like {@link #start(SpaceServerConfig)}, with the given schedule for polling external transaction
     * managers.
     */
    public static SpaceServer start(SpaceServerConfig config, Polling polling) throws IOException {
        return start(config, polling, IN_MEMORY, LeadershipListener.NONE);
    }

    /**
     * Starts a server for a replica that is driven by a log.
     *
     * @param log creates the log
     * @param leadershipListener is notified on the space's thread when this replica starts or stops serving clients
     */
    public static SpaceServer start(
            SpaceServerConfig config, CommandLog.Factory log, LeadershipListener leadershipListener)
            throws IOException {
        return start(config, Polling.DEFAULT, log, leadershipListener);
    }

    /**
     * Starts a server like {@link #start(SpaceServerConfig)}, using the given credentials instead of those of this
     * process.
     */
    public static SpaceServer start(SpaceServerConfig config, MemberCredentials keys) throws IOException {
        return start(config.as(Identity.of(keys)));
    }

    private static SpaceServer start(
            SpaceServerConfig config, Polling polling, CommandLog.Factory log, LeadershipListener leadershipListener)
            throws IOException {
        MemberCredentials keys = config.identity().credentials();
        EventLoopGroup group = threadFor(config);
        boolean started = false;
        try {
            var accepted = new DefaultChannelGroup(group.next());
            var loop = new AtomicReference<SpaceEventLoop>();
            Channel listening = listen(config, group, loop, accepted, keys);
            int port = ((InetSocketAddress) listening.localAddress()).getPort();
            var space = new SpaceEventLoop(
                    config,
                    group.next(),
                    new SpaceRegistry(new ChunkService(config.chunks(), config.identity()), config.identity()),
                    polling,
                    log,
                    port,
                    leadershipListener);
            loop.set(space);
            var address = new SpaceAddress(config.host(), port, config.spaceId(), config.name());
            var server = new SpaceServer(address, group, listening, accepted, space, config);
            server.setAccepting(true);
            started = true;
            LOG.log(Level.INFO, "space " + config.name() + " is listening on " + HostPort.text(config.host(), port));
            return server;
        } finally {
            if (!started) {
                group.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            }
        }
    }

    /** Sets whether the server accepts new connections. While it does not, they wait in the queue of its port. */
    public void setAccepting(boolean isAccepting) {
        Channel port = Objects.requireNonNull(listening);
        group.next().execute(() -> port.config().setAutoRead(isAccepting));
    }

    /**
     * Starts a replica of another space that runs on its own thread and shares this server's port.
     *
     * @throws IOException if the log cannot be created
     */
    public SpaceServer startOnSamePort(
            SpaceServerConfig config, CommandLog.Factory log, LeadershipListener leadershipListener)
            throws IOException {
        EventLoopGroup other = threadFor(config);
        boolean started = false;
        try {
            var eventLoop = new SpaceEventLoop(
                    config, other.next(), loop.registry(), Polling.DEFAULT, log, address.port(), leadershipListener);
            var there = new SpaceAddress(address.host(), address.port(), config.spaceId(), config.name());
            var server = new SpaceServer(there, other, null, new DefaultChannelGroup(other.next()), eventLoop, config);
            started = true;
            return server;
        } finally {
            if (!started) {
                other.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            }
        }
    }

    @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 applications use, has no replacement
    private static EventLoopGroup threadFor(SpaceServerConfig config) {
        return new NioEventLoopGroup(1, new DefaultThreadFactory("gridspace-space-" + config.name(), true));
    }

    private static TwoPhaseCommitDriver commitDriver(SpaceServerConfig config, int port, SpaceEventLoop loop) {
        String host = GridNetwork.advertised(config.host());
        var reachable = new SpaceAddress(host, port, config.spaceId(), config.name());
        return new TwoPhaseCommitDriver(
                reachable, config.host(), loop::submit, config.participants(), config.identity());
    }

    private static @Nullable DirectEventDelivery delivery(
            SpaceServerConfig config, SpaceAddress address, EventLoop eventLoop, SpaceEventLoop loop) {
        if (!config.callsListeners()) {
            return null;
        }
        var delivery = new DirectEventDelivery(address, config.identity(), loop::adopted);
        eventLoop.execute(() -> loop.service().deliverWith(delivery::adopt));
        return delivery;
    }

    /** Binds the port. No connections are accepted until the space's event loop has been set up. */
    private static Channel listen(
            SpaceServerConfig config,
            EventLoopGroup group,
            AtomicReference<SpaceEventLoop> loop,
            ChannelGroup accepted,
            @Nullable MemberCredentials keys)
            throws IOException {
        ConnectionAuthenticator authenticator =
                keys == null ? null : new ConnectionAuthenticator(keys, config.limits());
        var bound = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.AUTO_READ, false)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK,
                        new WriteBufferWaterMark(LOW_WATER_BYTES, HIGH_WATER_BYTES))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accepted.add(channel);
                        SpaceEventLoop space = Objects.requireNonNull(loop.get());
                        Runnable serve = () -> new ClientConnectionHandler(space, channel).takeOver();
                        LocalUserCheck.admit(
                                channel,
                                config.identity(),
                                authenticator == null ? serve : () -> authenticator.receive(channel, serve));
                    }
                })
                .bind(InetAddress.getByName(config.host()), config.port())
                .awaitUninterruptibly();
        if (authenticator != null) {
            bound.channel().closeFuture().addListener(closed -> authenticator.close());
        }
        if (bound.isSuccess()) {
            return bound.channel();
        }
        Throwable cause = bound.cause();
        var problem = new BindException(HostPort.text(config.host(), config.port()) + ": " + cause.getMessage());
        problem.initCause(cause);
        throw problem;
    }

    /** Returns the address on which the server listens. */
    public SpaceAddress address() {
        return address;
    }

    /** Returns the total size of the chunks that have been downloaded from this server's port. */
    public long sentChunkBytes() {
        return loop.registry().chunkService().sentBytes();
    }

    /** Returns the access control of a space in this process, or null if this process does not host that space. */
    public @Nullable SpaceAccessControl permits(UUID space) {
        SpaceEventLoop spaceLoop = loop.registry().find(space);
        return spaceLoop == null ? null : spaceLoop.service().permits();
    }

    /** Tells the clients of a space at this server's port that it has been destroyed. The caller must then close the space. */
    public void announceDestruction(UUID space) {
        SpaceEventLoop spaceLoop = loop.registry().find(space);
        if (spaceLoop != null) {
            spaceLoop.announceDestruction();
        }
    }

    /** Returns the replicas that are served at this server's port, including its own. */
    public List<LocalReplica> replicas() {
        return loop.registry().replicas();
    }

    /** Reports the space's demand for workers whenever this replica is the leader.  */
    public void watchDemand(DemandMonitor.Subscriber subscriber) {
        group.next().execute(() -> loop.service().watchDemand(subscriber));
    }

    /** Returns the gateway for JERI calls at the same port. */
    public JeriGateway jeriGateway() {
        return loop.registry().jeriGateway();
    }

    /**
     * Captures a snapshot that includes every operation acknowledged so far. The future never completes if this replica
     * is not the leader.
     */
    public CompletableFuture<CapturedSnapshot> snapshot() {
        var caught = new CompletableFuture<CapturedSnapshot>();
        try {
            loop.snapshot(caught::complete);
        } catch (RejectedExecutionException e) {
            caught.completeExceptionally(e);
        }
        return caught;
    }

    /** Stops serving a space that has been destroyed. The other spaces at the port continue until {@link #close}. */
    public void discardSpace() {
        closeSpace();
        loop.discard();
    }

    private void closeSpace() {
        commitDriver.close();
        if (delivery != null) {
            delivery.close();
        }
        loop.registry().close(loop);
    }

    /**
     * Disconnects all clients and stops the server within two seconds. The sessions and entries of an in-memory space
     * are lost.
     */
    @Override
    public void close() {
        if (group.isShuttingDown()) {
            return;
        }
        closeSpace();
        if (listening != null) {
            listening.close().awaitUninterruptibly(FAREWELL_MILLIS);
            loop.registry().chunkService().close();
        }
        group.next().execute(loop::close);
        accepted.newCloseFuture().awaitUninterruptibly(FAREWELL_MILLIS);
        group.shutdownGracefully(0, SHUTDOWN_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly(SHUTDOWN_MILLIS);
        LOG.log(Level.INFO, "space " + address.name() + " closed");
    }
}
