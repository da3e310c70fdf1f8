package org.gridspace.webui.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.LocalUsers;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ServicePort;
import org.gridspace.keys.SocketOwners;
import org.jspecify.annotations.Nullable;

/** Listens on an HTTP port, and owns its connections and their thread. Thread-safe. */
final class HttpListener implements AutoCloseable {
    /** Marks a connection of a Unix user whom a grid without credentials does not admit, and who needs a key. */
    static final AttributeKey<Boolean> STRANGER = AttributeKey.valueOf(HttpListener.class, "stranger");

    private static final int LOW_WATER = 64 << 10;
    private static final int HIGH_WATER = 1 << 20;
    private static final long CLOSE_MILLIS = 1_000;

    private final CompletableFuture<Consumer<Channel>> setUp = new CompletableFuture<>();
    private final boolean requiresTls;
    private final Identity identity;
    private final HttpConnectionLimiter limiter;
    private final EventLoopGroup group;
    private final ChannelGroup connections;
    private final Channel listening;
    private final int port;
    private final URI uri;

    /**
     * Binds a port. No connection is accepted before {@link #accept}.
     *
     * @param port the port, or 0 for any free port
     * @param identity provides the credentials for TLS; if it is private, other Unix users cannot connect
     * @throws BindException if the port is in use; the message names it
     */
    @SuppressWarnings("deprecation") // Netty 4.1, which Spring Boot 3 applications use, has no replacement
    HttpListener(String threadName, String host, int port, Identity identity) throws IOException {
        MemberCredentials keys = identity.credentials();
        this.identity = identity;
        InetAddress address = InetAddress.getByName(host);
        requiresTls = keys != null && !address.isLoopbackAddress();
        limiter = new HttpConnectionLimiter(keys, requiresTls);
        group = new NioEventLoopGroup(1, new DefaultThreadFactory(threadName, true));
        connections = new DefaultChannelGroup(group.next());
        ChannelFuture bound = new ServerBootstrap()
                .group(group)
                .channel(NioServerSocketChannel.class)
                .childOption(ChannelOption.AUTO_READ, false) // read each request only after the previous response
                .childOption(ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(LOW_WATER, HIGH_WATER))
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        setUp.join().accept(channel);
                    }
                })
                .option(ChannelOption.AUTO_READ, false)
                .bind(address, port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            group.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS);
            throw ServicePort.taken(host, port, bound.cause());
        }
        listening = bound.channel();
        this.port = ((InetSocketAddress) listening.localAddress()).getPort();
        uri = URI.create(
                (requiresTls ? "https://" : "http://") + new TrackerAddress(GridNetwork.advertised(host), this.port));
    }

    /**
     * Starts accepting connections.
     *
     * @param logins returns the login of a request, or null if it has none
     * @param handlers creates the handler of a connection
     */
    void accept(Function<HttpMessage, @Nullable BrowserLogin> logins, Supplier<HttpRequestHandler> handlers) {
        setUp.complete(channel -> {
            boolean isStranger = isOfAnotherUser(channel);
            if (isStranger && identity.isPrivate()) {
                channel.close();
                return;
            }
            channel.attr(STRANGER).set(isStranger);
            connections.add(channel);
            limiter.receive(channel, logins);
            channel.pipeline().addLast(new FlowControlHandler()).addLast(handlers.get());
        });
        group.next().execute(() -> listening.config().setAutoRead(true));
    }

    /** Returns false for unknown peers, such as the port forwarder of WSL. A peer that has closed reads nothing. */
    private boolean isOfAnotherUser(Channel channel) {
        return identity.checksUsersAt(channel.localAddress())
                && SocketOwners.ofClient(channel.localAddress(), channel.remoteAddress())
                        .filter(user -> !LocalUsers.includes(user))
                        .isPresent();
    }

    /** Returns whether clients must use TLS, which is the case with credentials on any address but loopback. */
    boolean requiresTls() {
        return requiresTls;
    }

    /** Returns the bound port. The URL cannot tell it if the host name has an underscore. */
    int port() {
        return port;
    }

    /** Returns the URL of the server, without a path. */
    URI uri() {
        return uri;
    }

    /** Closes all connections, and waits briefly until the port is free, so that a new server can bind it. */
    @Override
    public void close() {
        listening.close();
        connections.close();
        group.shutdownGracefully(0, CLOSE_MILLIS, TimeUnit.MILLISECONDS).awaitUninterruptibly(CLOSE_MILLIS);
    }
}
