package org.gridspace.tracker;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.jspecify.annotations.Nullable;

/** Answers the one request of a connection to a {@link PageServer}. A tracker that gets no request never loads the HTTP codec. */
final class PageExchange extends SimpleChannelInboundHandler<FullHttpRequest> {
    private static final Logger LOG = System.getLogger(PageExchange.class.getName());
    private static final int MAX_BODY_BYTES = 16 << 10;

    private final Map<String, PageServer.Page> pages;
    private final @Nullable MemberCredentials keys;
    private final Executor pool;
    private boolean hasRequest; // confined to the port's thread

    private PageExchange(Map<String, PageServer.Page> pages, @Nullable MemberCredentials keys, Executor pool) {
        this.pages = pages;
        this.keys = keys;
        this.pool = pool;
    }

    /** Starts reading from a connection, which has an {@link SslHandler} if there are credentials. */
    static void start(
            Channel channel, Map<String, PageServer.Page> pages, @Nullable MemberCredentials keys, Executor pool) {
        channel.pipeline()
                .addLast(
                        new HttpServerCodec(),
                        new HttpObjectAggregator(MAX_BODY_BYTES),
                        new PageExchange(pages, keys, pool));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        if (!hasRequest) {
            hasRequest = true;
            context.channel().config().setAutoRead(false);
            SslHandler tls = context.pipeline().get(SslHandler.class);
            pool.execute(() -> {
                if (context.channel().isActive()) {
                    context.writeAndFlush(respond(request, tls)).addListener(ChannelFutureListener.CLOSE);
                }
            });
        }
    }

    private FullHttpResponse respond(HttpRequest request, SslHandler tls) {
        try {
            if (keys != null) {
                keys.refresh();
                keys.admit(tls.engine().getSession());
            }
            if (request.decoderResult().isFailure()) {
                return failure(HttpResponseStatus.BAD_REQUEST, "Bad request");
            }
            PageServer.Page page = pages.get(Objects.requireNonNullElse(new URI(request.uri()).getPath(), ""));
            if (page == null) {
                return failure(HttpResponseStatus.NOT_FOUND, "Not found");
            } else if (!request.method().equals(HttpMethod.GET)
                    && !request.method().equals(HttpMethod.HEAD)) {
                return failure(HttpResponseStatus.METHOD_NOT_ALLOWED, "GET only");
            }
            return response(HttpResponseStatus.OK, page.type(), page.content().call());
        } catch (NotAdmitted e) {
            return failure(HttpResponseStatus.FORBIDDEN, String.valueOf(e.getMessage()));
        } catch (URISyntaxException e) {
            return failure(HttpResponseStatus.BAD_REQUEST, "Bad request");
        } catch (Exception e) {
            LOG.log(Level.WARNING, "Cannot generate the content of an HTTP page", e);
            return failure(HttpResponseStatus.INTERNAL_SERVER_ERROR, "Failed");
        }
    }

    private static FullHttpResponse failure(HttpResponseStatus status, String line) {
        return response(status, "text/plain", (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static FullHttpResponse response(HttpResponseStatus status, String type, byte[] body) {
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
        response.headers()
                .set("Content-Type", type)
                .setInt("Content-Length", body.length)
                .set("X-Content-Type-Options", "nosniff")
                .set("Allow", "GET, HEAD")
                .set("Connection", "close");
        return response;
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable problem) {
        LOG.log(Level.DEBUG, "The connection to an HTTP client failed", problem);
        context.close();
    }
}
