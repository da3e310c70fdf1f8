package org.gridspace.viewer.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.viewer.model.GridMonitor;
import org.gridspace.viewer.model.JobAdvisor;
import org.gridspace.viewer.model.SpaceDirectory;

/** The web server of the console, which serves pages to browsers and a JSON API under {@code /api}. Thread-safe. */
public final class ConsoleServer implements AutoCloseable {
    private static final int WORKERS = 4;
    private static final int LOW_WATER = 64 << 10;
    private static final int HIGH_WATER = 1 << 20;

    private final EventLoopGroup group;
    private final Channel listening;
    private final ChannelGroup browsers;
    private final ScheduledThreadPoolExecutor workers;
    private final LiveViewPublisher publisher;
    private final ConsoleAuthenticator authenticator;
    private final URI uri;

    private ConsoleServer(
            EventLoopGroup group,
            Channel listening,
            ChannelGroup browsers,
            ScheduledThreadPoolExecutor workers,
            LiveViewPublisher publisher,
            ConsoleAuthenticator authenticator,
            URI uri) {
        this.group = group;
        this.listening = listening;
        this.browsers = browsers;
        this.workers = workers;
        this.publisher = publisher;
        this.authenticator = authenticator;
        this.uri = uri;
    }

    /**
     * Starts the server.
     *
     * @param host the address to listen on; a console with credentials serves only HTTPS unless this is a loopback
     *     address
     * @param port the port, or 0 for any free port
     * @param spaceDirectory the spaces to show; closed together with this server
     * @param identity the identity with which the console authenticates itself and linked browsers
     * @throws BindException if the port is in use; the message names it
     */
    public static ConsoleServer start(String host, int port, SpaceDirectory spaceDirectory, Identity identity)
            throws IOException {
        MemberCredentials keys = identity.credentials();
        boolean isEncrypted = keys != null && !InetAddress.getByName(host).isLoopbackAddress();
        var channelGuard = new HttpConnectionLimiter(keys, isEncrypted);
        var group = new MultiThreadIoEventLoopGroup(
                1, new DefaultThreadFactory("gridspace-console", true), NioIoHandler.newFactory());
        var workers = new ScheduledThreadPoolExecutor(WORKERS, new DefaultThreadFactory("gridspace-console-ask", true));
        workers.setRemoveOnCancelPolicy(true);
        var publisher =
                new LiveViewPublisher(spaceDirectory, new GridMonitor(spaceDirectory, JobAdvisor.NONE), workers);
        var browsers = new DefaultChannelGroup(group.next());
        var gate = new CompletableFuture<ConsoleAuthenticator>(); // no connection is accepted before the port is known
        var api = new ConsoleApi(publisher);
        var resources = new StaticResources();
        var bound = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false) // read each request only after the previous response
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(LOW_WATER, HIGH_WATER))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        browsers.add(channel);
                        channelGuard.receive(channel, gate.join());
                        channel.pipeline()
                                .addLast(new FlowControlHandler())
                                .addLast(new ConsoleHandler(gate.join(), api, resources, publisher, workers));
                    }
                })
                .option(ChannelOption.AUTO_READ, false)
                .bind(InetAddress.getByName(host), port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            group.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            workers.shutdownNow();
            var problem = new BindException("cannot listen on " + new TrackerAddress(host, port)
                    + ": the port is in use, or the address does not belong to this machine");
            problem.initCause(bound.cause());
            throw problem;
        }
        Channel listening = bound.channel();
        int its = ((InetSocketAddress) listening.localAddress()).getPort();
        String shown = GridNetwork.advertised(host);
        URI uri = URI.create((isEncrypted ? "https://" : "http://") + new TrackerAddress(shown, its));
        gate.complete(new ConsoleAuthenticator(uri, names(shown, its), keys, Clock.systemUTC()));
        group.next().execute(() -> listening.config().setAutoRead(true));
        if (keys != null) {
            spaceDirectory.announce(keys.member().name(), uri.getAuthority());
        }
        return new ConsoleServer(group, listening, browsers, workers, publisher, gate.join(), uri);
    }

    private static Set<String> names(String host, int port) {
        var names = new HashSet<String>();
        for (String each : new String[] {host, "localhost", "127.0.0.1", "::1"}) {
            names.add(new TrackerAddress(each, port).toString());
        }
        return names;
    }

    /** Returns the URL of the console. */
    public URI uri() {
        return uri;
    }

    /**
     * Returns a URL that also grants permission to make changes. The key is in the fragment, which browsers do not send
     * in requests.
     */
    public URI unlockedUri() {
        return URI.create(authenticator.ownLink());
    }

    @Override
    public void close() {
        listening.close();
        browsers.close();
        workers.shutdownNow();
        publisher.close();
        group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
}
