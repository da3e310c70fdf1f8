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

/** One browser's connection: pages, questions and answers, or a frame a second. Confined to its event loop; spaces are asked elsewhere. */
final class ConsoleHandler extends SimpleChannelInboundHandler<Object> {
    private static final Logger LOG = LogManager.getLogger(ConsoleHandler.class);
    private static final String API = "/api/";
    private static final String LIVE = "/api/live";
    private static final int FRAME_BYTES = 1024;
    private static final int PATIENCE_SECONDS = 15;

    private final Gate gate;
    private final Api api;
    private final Pages pages;
    private final Sights sights;
    private final Executor workers;
    private @Nullable WebSocketServerHandshaker live;
    private boolean answering;

    ConsoleHandler(Gate gate, Api api, Pages pages, Sights sights, Executor workers) {
        this.gate = gate;
        this.api = api;
        this.pages = pages;
        this.sights = sights;
        this.workers = workers;
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        context.read();
    }

    /** What has come may be only a part of a request. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (!answering) {
            context.read();
        }
    }

    /** One request after the other is read and answered: so answers come in the order of the requests. */
    private void next(ChannelHandlerContext context) {
        answering = false;
        context.read();
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
        if (message instanceof FullHttpRequest request) {
            answering = true;
            var exchange = new Exchange(context, request, () -> next(context));
            try {
                handle(exchange, request);
            } catch (Refused e) {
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

    private void handle(Exchange exchange, FullHttpRequest request) {
        if (!request.decoderResult().isSuccess()) {
            throw unreadable(request.decoderResult().cause());
        }
        gate.check(request, exchange.tls() != null);
        var address = new QueryStringDecoder(request.uri());
        String path = path(address);
        if (path.equals(LIVE)) {
            watch(exchange, address, gate.looking(request));
        } else if (path.startsWith(API)) {
            ask(exchange, request, path);
        } else if (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD)) {
            exchange.answer(page(path));
        } else {
            throw new Refused(HttpResponseStatus.METHOD_NOT_ALLOWED, "GET only");
        }
    }

    private static Refused unreadable(Throwable cause) {
        if (cause instanceof TooLongHttpHeaderException) {
            return new Refused(
                    HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "The browser sends more cookies than the console reads. Delete those of this host name.");
        } else if (cause instanceof TooLongHttpLineException) {
            return new Refused(HttpResponseStatus.REQUEST_URI_TOO_LONG, "That address is too long.");
        } else if (cause instanceof TooLongHttpContentException) {
            return new Refused(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "That's more than an entry may have.");
        }
        return new Refused(HttpResponseStatus.BAD_REQUEST, "That's no HTTP.");
    }

    private Pages.Page page(String path) {
        Pages.Page page = pages.at(path);
        if (page == null) {
            throw Api.notFound();
        }
        return page;
    }

    private static String path(QueryStringDecoder address) {
        try {
            return address.path();
        } catch (IllegalArgumentException e) {
            throw new Refused(HttpResponseStatus.BAD_REQUEST, "That's no address.");
        }
    }

    private void ask(Exchange exchange, FullHttpRequest request, String path) {
        List<String> parts = parts(request.uri());
        if (path.equals("/api/me")) {
            exchange.answer(Map.of("unlocked", gate.login(request) != null));
        } else if (path.equals("/api/openapi.json")) {
            exchange.answer(page("/openapi.json"));
        } else if (request.method().equals(HttpMethod.POST)) {
            JsonNode body = Api.parse(ByteBufUtil.getBytes(request.content()));
            if (path.equals("/api/unlock")) {
                exchange.unlock(gate.unlock(body.path("key").asText()));
            } else if (path.equals(ConsoleLink.ROUTE)) {
                exchange.answer(Map.of("link", gate.link(exchange.tls())));
            } else if (Api.changes(parts)) {
                Login who = gate.changing(request);
                later(exchange, () -> api.change(parts, body, who));
            } else {
                Login who = gate.looking(request);
                later(exchange, () -> api.ask(parts, body, who));
            }
        } else if (request.method().equals(HttpMethod.GET)) {
            Login who = gate.looking(request);
            later(exchange, () -> api.get(parts, who));
        } else {
            throw new Refused(HttpResponseStatus.METHOD_NOT_ALLOWED, "GET or POST");
        }
    }

    /** What stands between the slashes behind {@code /api/}; a space's name may have some of its own. */
    private static List<String> parts(String uri) {
        String path = new QueryStringDecoder(uri).rawPath().substring(API.length());
        return Arrays.stream(path.split("/"))
                .map(part -> QueryStringDecoder.decodeComponent(part.replace("+", "%2B")))
                .toList();
    }

    /** A request of the API, which may block before it's on its way. */
    @FunctionalInterface
    private interface Asked {
        CompletableFuture<?> begin() throws IOException;
    }

    /** Does what may block on another thread. */
    private void later(Exchange exchange, Asked asking) {
        try {
            workers.execute(() -> start(asking).whenComplete((value, problem) -> {
                if (problem == null) {
                    exchange.answer(value);
                } else {
                    exchange.fail(problem);
                }
            }));
        } catch (RejectedExecutionException e) {
            throw new Refused(HttpResponseStatus.SERVICE_UNAVAILABLE, "The console ends.");
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // whatever is wrong becomes the answer
    private static CompletableFuture<?> start(Asked asking) {
        try {
            return asking.begin().copy().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (RuntimeException | IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private void watch(Exchange exchange, QueryStringDecoder address, @Nullable Login who) {
        FullHttpRequest request = exchange.request();
        ChannelHandlerContext context = exchange.context();
        if (!request.headers().containsValue(HttpHeaderNames.UPGRADE, HttpHeaderValues.WEBSOCKET, true)) {
            throw new Refused(HttpResponseStatus.UPGRADE_REQUIRED, "This is for WebSockets.");
        }
        List<String> space = address.parameters().getOrDefault("space", List.of());
        if (space.size() != 1) {
            throw new Refused(HttpResponseStatus.BAD_REQUEST, "Which space? /api/live?space=NAME");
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

    private void begin(ChannelHandlerContext context, String space, @Nullable Login who) {
        try {
            if (sights.view(space, context.channel(), who)) {
                return;
            }
        } catch (Refused e) {
            LOG.debug("a browser asks for {}", space, e);
        }
        context.writeAndFlush(new CloseWebSocketFrame(1008, "no such space, or too many browsers"))
                .addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent && live == null) {
            context.close();
        } else if (event instanceof IdleStateEvent) {
            context.writeAndFlush(new PingWebSocketFrame()); // a browser that's gone lets that fail
        } else {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("a browser's connection failed", cause);
        context.close();
    }
}
