package org.gridspace.viewer.http;

import com.fasterxml.jackson.databind.JsonNode;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Handles one browser connection: page requests, API requests, or a WebSocket with one update per second. Confined to
 * its event loop; calls to spaces run on other threads.
 */
final class ConsoleHandler extends SimpleChannelInboundHandler<Object> {
    private static final Logger LOG = LogManager.getLogger(ConsoleHandler.class);
    private static final String API = "/api/";
    private static final String LIVE = "/api/live";
    private static final int FRAME_BYTES = 1024;
    private static final int TIMEOUT_SECONDS = 15;

    private final ConsoleAuthenticator authenticator;
    private final ConsoleApi api;
    private final StaticResources resources;
    private final LiveViewPublisher publisher;
    private final Executor workers;
    private @Nullable WebSocketServerHandshaker live;
    private boolean answering;

    ConsoleHandler(
            ConsoleAuthenticator authenticator,
            ConsoleApi api,
            StaticResources resources,
            LiveViewPublisher publisher,
            Executor workers) {
        this.authenticator = authenticator;
        this.api = api;
        this.resources = resources;
        this.publisher = publisher;
        this.workers = workers;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.read();
    }

    /** Continues reading, because the data so far may be only part of a request. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (!answering) {
            context.read();
        }
    }

    /** Reads the next request. Requests are handled one at a time, so that responses are sent in request order. */
    private void next(ChannelHandlerContext context) {
        answering = false;
        context.read();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
        if (message instanceof FullHttpRequest request) {
            answering = true;
            var exchange = new ConsoleExchange(context, request, () -> next(context));
            try {
                handle(exchange, request);
            } catch (HttpStatusException e) {
                exchange.refuse(e);
            }
        } else if (message instanceof CloseWebSocketFrame close && live != null) {
            live.close(context, close.retain());
        } else if (message instanceof PingWebSocketFrame ping) {
            context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
        } else if (!(message instanceof WebSocketFrame)) {
            context.close();
        }
    }

    private void handle(ConsoleExchange exchange, FullHttpRequest request) {
        if (!request.decoderResult().isSuccess()) {
            throw unreadable(request.decoderResult().cause());
        }
        authenticator.check(request, exchange.tls() != null);
        var address = new QueryStringDecoder(request.uri());
        String path = path(address);
        if (path.equals(LIVE)) {
            watch(exchange, address, authenticator.authorizeRead(request));
        } else if (path.startsWith(API)) {
            handleApi(exchange, request, path);
        } else if (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD)) {
            exchange.respond(page(path));
        } else {
            throw new HttpStatusException(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET and HEAD are allowed.");
        }
    }

    private static HttpStatusException unreadable(Throwable cause) {
        if (cause instanceof TooLongHttpHeaderException) {
            return new HttpStatusException(
                    HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "The request headers are too large. Delete the" + " browser's cookies for this host name.");
        } else if (cause instanceof TooLongHttpLineException) {
            return new HttpStatusException(HttpResponseStatus.REQUEST_URI_TOO_LONG, "The URL is too long.");
        } else if (cause instanceof TooLongHttpContentException) {
            return new HttpStatusException(
                    HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "The request body is too large.");
        }
        return new HttpStatusException(HttpResponseStatus.BAD_REQUEST, "The request is not valid HTTP.");
    }

    private StaticResources.Resource page(String path) {
        StaticResources.Resource page = resources.at(path);
        if (page == null) {
            throw ConsoleApi.notFound();
        }
        return page;
    }

    private static String path(QueryStringDecoder address) {
        try {
            return address.path();
        } catch (IllegalArgumentException e) {
            throw new HttpStatusException(HttpResponseStatus.BAD_REQUEST, "The URL is malformed.");
        }
    }

    private void handleApi(ConsoleExchange exchange, FullHttpRequest request, String path) {
        List<String> parts = parts(request.uri());
        if (path.equals("/api/me")) {
            exchange.respond(Map.of("unlocked", authenticator.login(request) != null));
        } else if (path.equals("/api/openapi.json")) {
            exchange.respond(page("/openapi.json"));
        } else if (request.method().equals(HttpMethod.POST)) {
            JsonNode body = ConsoleApi.parse(ByteBufUtil.getBytes(request.content()));
            if (path.equals("/api/unlock")) {
                exchange.unlock(authenticator.unlock(body.path("key").asText()));
            } else if (path.equals(ConsoleLoginLink.ROUTE)) {
                exchange.respond(Map.of("link", authenticator.link(exchange.tls())));
            } else if (ConsoleApi.changes(parts)) {
                BrowserLogin who = authenticator.requireLogin(request);
                runAsync(exchange, () -> api.change(parts, body, who));
            } else {
                BrowserLogin who = authenticator.authorizeRead(request);
                runAsync(exchange, () -> api.query(parts, body, who));
            }
        } else if (request.method().equals(HttpMethod.GET)) {
            BrowserLogin who = authenticator.authorizeRead(request);
            String uri = request.uri();
            runAsync(exchange, () -> api.get(parts, new QueryStringDecoder(uri).parameters(), who));
        } else {
            throw new HttpStatusException(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET and POST are allowed.");
        }
    }

    /**
     * Returns the decoded path segments after {@code /api/}. The path is split before decoding, because a space name
     * may contain slashes.
     */
    private static List<String> parts(String uri) {
        String path = new QueryStringDecoder(uri).rawPath().substring(API.length());
        return Arrays.stream(path.split("/"))
                .map(part -> QueryStringDecoder.decodeComponent(part.replace("+", "%2B")))
                .toList();
    }

    /** An API call that may block before it returns its future. */
    @FunctionalInterface
    private interface ApiCall {
        CompletableFuture<?> begin() throws IOException;
    }

    /** Runs an API call on a worker thread and sends its result as the response. */
    private void runAsync(ConsoleExchange exchange, ApiCall asking) {
        try {
            workers.execute(() -> start(asking).whenComplete((value, problem) -> {
                if (problem == null) {
                    exchange.respond(value);
                } else {
                    exchange.fail(problem);
                }
            }));
        } catch (RejectedExecutionException e) {
            throw new HttpStatusException(HttpResponseStatus.SERVICE_UNAVAILABLE, "The console is shutting down.");
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // every failure becomes an error response
    private static CompletableFuture<?> start(ApiCall asking) {
        try {
            return asking.begin().copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (RuntimeException | IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void watch(ConsoleExchange exchange, QueryStringDecoder address, @Nullable BrowserLogin who) {
        FullHttpRequest request = exchange.request();
        ChannelHandlerContext context = exchange.context();
        if (!request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)) {
            throw new HttpStatusException(
                    HttpResponseStatus.UPGRADE_REQUIRED, "This endpoint requires a WebSocket connection.");
        }
        List<String> space = address.parameters().getOrDefault("space", List.of());
        if (space.size() != 1) {
            throw new HttpStatusException(HttpResponseStatus.BAD_REQUEST, "Specify one space: /api/live?space=NAME");
        }
        String place = "ws://" + request.headers().get(HttpHeaderNames.HOST) + LIVE;
        WebSocketServerHandshaker handshaker =
                new WebSocketServerHandshakerFactory(place, null, false, FRAME_BYTES).newHandshaker(request);
        if (handshaker == null) {
            WebSocketServerHandshakerFactory.sendUnsupportedVersionResponse(context.channel())
                    .addListener(ChannelFutureListener.CLOSE);
            return;
        }
        live = handshaker;
        handshaker.handshake(context.channel(), request).addListener(shaken -> {
            if (shaken.isSuccess()) {
                context.channel().config().setAutoRead(true);
                workers.execute(() -> begin(context, space.get(0), who));
            }
        });
    }

    private void begin(ChannelHandlerContext context, String space, @Nullable BrowserLogin who) {
        try {
            if (publisher.view(space, context.channel(), who)) {
                return;
            }
        } catch (HttpStatusException e) {
            LOG.debug("cannot stream the space {} to a browser", space, e);
        }
        context.writeAndFlush(new CloseWebSocketFrame(1008, "no such space, or too many browsers"))
                .addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent && live == null) {
            context.close();
        } else if (event instanceof IdleStateEvent) {
            context.writeAndFlush(new PingWebSocketFrame()); // the write fails if the browser is gone
        } else {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("a browser connection failed", cause);
        context.close();
    }
}
