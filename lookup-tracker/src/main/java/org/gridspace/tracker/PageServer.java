package org.gridspace.tracker;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.ServicePort;

/**
 * Serves a fixed set of pages over HTTP, such as {@code /peers} and the proxy classes. A request path must match a page exactly, and
 * each connection carries one request. The server stops with the tracker's threads. Thread-safe.
 */
final class PageServer {
    private static final int MAX_CONNECTIONS = 256;
    private static final long CONNECTION_SECONDS = 30;

    private final Identity identity;
    private final TrackerThreads threads;
    private final URI uri;
    private final Map<String, Page> pages = new ConcurrentHashMap<>();
    private final SequencedSet<Channel> connections = new LinkedHashSet<>(); // confined to the port's thread

    /**
     * A page that the server can serve.
     *
     * @param type the media type
     * @param content called for each request
     */
    record Page(String type, Callable<byte[]> content) {}

    /**
     * Starts a server without any pages.
     *
     * @param port the port to listen on, or 0 for {@link ServicePort#DOWNLOADS}
     * @throws java.net.BindException if the port is in use; the message names the host and the port
     */
    PageServer(String host, int port, Identity identity, TrackerThreads threads) throws IOException {
        this.identity = identity;
        this.threads = threads;
        InetAddress address = InetAddress.getByName(host);
        int bound = ServicePort.DOWNLOADS.bind(address, port, candidate -> bind(address, candidate));
        uri = URI.create((identity.isMember() ? "https://" : "http://")
                + new TrackerAddress(GridNetwork.advertised(host), bound));
    }

    private int bind(InetAddress address, int port) throws IOException {
        ChannelFuture bound = new ServerBootstrap()
                .group(threads.loop)
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_BACKLOG, MAX_CONNECTIONS)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true) // a client may end its output after the request
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel channel) {
                        accept(channel);
                    }
                })
                .bind(address, port)
                .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw ServicePort.taken(address.getHostAddress(), port, bound.cause());
        }
        return ((InetSocketAddress) bound.channel().localAddress()).getPort();
    }

    /** Closes another user's connection before reading from it. At the limit, the oldest connection makes room. */
    private void accept(Channel channel) {
        if (channel.remoteAddress() == null || identity.excludes(channel.localAddress(), channel.remoteAddress())) {
            channel.close();
            return;
        } else if (connections.size() >= MAX_CONNECTIONS) {
            connections.removeFirst().close();
        }
        connections.add(channel);
        Future<?> deadline = threads.loop.schedule(() -> channel.close(), CONNECTION_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> {
            deadline.cancel(false);
            connections.remove(channel);
        });
        MemberCredentials keys = identity.credentials();
        if (keys != null) {
            channel.pipeline().addLast(new SslHandler(keys.engine(null), threads.pages));
        }
        PageExchange.start(channel, pages, keys, threads.pages);
    }

    /** Adds a page at the given path. */
    void serve(String path, Page page) {
        pages.put(path, page);
    }

    /** Returns the base URI without a trailing slash. The scheme is {@code https} if the server has credentials. */
    URI uri() {
        return uri;
    }
}
