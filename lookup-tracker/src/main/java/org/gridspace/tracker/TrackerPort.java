package org.gridspace.tracker;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.gridspace.keys.CertificateService;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ServicePort;
import org.jspecify.annotations.Nullable;

/**
 * Listens on a tracker's main port, which serves Jini unicast discovery, joining, certificate renewal and the sessions
 * of members. Each connection begins with a {@link ConnectionOpener}. Thread-safe.
 */
final class TrackerPort implements AutoCloseable {
    private static final int BACKLOG = 1_024;
    private static final long SWEEP_MILLIS = 1_000;

    final TrackerThreads threads = new TrackerThreads();
    final Connections connections;
    final @Nullable MemberCredentials keys;
    final @Nullable CertificateService desk;

    private final Identity identity;
    private final InetAddress host;
    private final Runnable stopWatchingRevocations;
    private volatile Channel listening;
    private volatile int port;
    private volatile @Nullable Services services;
    private boolean isSweeping; // confined to the port's thread

    /** The parts of the tracker that the connections use. */
    record Services(LookupService lookup, SessionCalls calls, TopicRunner topics) {}

    /**
     * Binds the port. No connection is accepted before {@link #serve}.
     *
     * @param identity the identity with which connections are accepted
     * @param desk the certificate authority, or null if it is not on this machine
     * @throws java.net.BindException if the port is in use; the message names the host and the port
     */
    TrackerPort(
            InetAddress host, int port, Identity identity, @Nullable CertificateService desk, TrackerPortLimits limits)
            throws IOException {
        this.host = host;
        this.identity = identity;
        MemberCredentials keys = identity.credentials();
        this.keys = keys;
        this.desk = desk;
        connections = new Connections(limits);
        try {
            listening = bind(port);
        } catch (IOException e) {
            threads.close();
            throw e;
        }
        stopWatchingRevocations =
                keys == null ? () -> {} : keys.onRevocation(() -> threads.onLoop(() -> revoked(keys)));
    }

    /** Ends the connections of revoked members, and sends the new list to all others. */
    private void revoked(MemberCredentials credentials) {
        connections.closeUntrusted(credentials);
        for (Connections.Connection connection : connections.all()) {
            MemberSession session = connection.channel.pipeline().get(MemberSession.class);
            if (session != null) {
                session.sendRevocations();
            }
        }
    }

    private Channel bind(int wanted) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(threads.loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, BACKLOG)
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.AUTO_READ, services != null)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                })
                .bind(host, wanted)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw ServicePort.taken(host.getHostAddress(), wanted, bound.cause());
        }
        port = ((InetSocketAddress) bound.channel().localAddress()).getPort();
        return bound.channel();
    }

    /** Starts accepting connections. */
    void serve(Services ready) {
        services = ready;
        listening.config().setAutoRead(true);
    }

    Services services() {
        return Objects.requireNonNull(services);
    }

    InetAddress host() {
        return host;
    }

    int port() {
        return port;
    }

    /** Listens on another port instead. The connections end, because their members know the tracker by its old port. */
    synchronized void moveTo(int wanted) throws IOException {
        Channel former = listening;
        listening = bind(wanted);
        former.close().awaitUninterruptibly();
        threads.onLoop(() -> connections.all().forEach(connection -> connection.close("the tracker has moved")));
    }

    private void accept(Channel channel) {
        if (channel.remoteAddress() == null || identity.excludes(channel.localAddress(), channel.remoteAddress())) {
            channel.close(); // the client has already gone, or is not admitted
            return;
        }
        Connections.Connection connection = connections.add(channel);
        channel.pipeline().addLast(new PendingInputLimit(connection), new ConnectionOpener(this, connection));
        if (!isSweeping) {
            isSweeping = true;
            threads.loop.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Checks all connections, and repeats that for as long as there are any. */
    private void sweep() {
        connections.closeIdle(SWEEP_MILLIS);
        List<Connections.Connection> all = connections.all();
        MemberCredentials credentials = keys;
        if (credentials != null) {
            connections.closeUntrusted(credentials);
            List<Member> present = all.stream()
                    .flatMap(connection -> Stream.ofNullable(connection.member()))
                    .toList();
            threads.handshakes.execute(() -> maintain(credentials, present));
        }
        isSweeping = !all.isEmpty();
        if (isSweeping) {
            threads.loop.schedule(this::sweep, SWEEP_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** Loads new revocations, and tells the certificate authority which members are present. */
    private void maintain(MemberCredentials credentials, List<Member> present) {
        credentials.refresh();
        if (desk != null) {
            desk.storeRevocations();
            desk.renewOwnCertificateIfDue();
            present.forEach(desk::recordContact);
        }
    }

    /** Closes the port and all its connections. */
    @Override
    public void close() {
        stopWatchingRevocations.run();
        threads.onLoop(() -> {
            listening.close();
            connections.all().forEach(connection -> connection.close("the tracker is stopping"));
        });
        threads.close();
    }
}
