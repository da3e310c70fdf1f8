package org.gridspace.webui.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.websocketx.CloseWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PingWebSocketFrame;
import io.netty.handler.codec.http.websocketx.PongWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshaker;
import io.netty.handler.codec.http.websocketx.WebSocketServerHandshakerFactory;
import io.netty.handler.timeout.IdleStateEvent;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.gridspace.common.SourceCommit;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Handles one connection: page requests, API requests, scrapes, or a WebSocket with one update per second. Confined to
 * its event loop; calls to spaces run on other threads.
 */
final class ConsoleHandler extends HttpRequestHandler {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(ConsoleHandler.class.getName());
    private static final String API = "/api/";
    private static final String LIVE = "/api/live";
    private static final int FRAME_BYTES = 1024;

    private final ConsoleAuthenticator authenticator;
    private final ConsoleApi api;
    private final StaticResources resources;
    private final LiveViewPublisher publisher;
    private final MetricsRoute metrics;
    private final Executor workers;
    private @Nullable WebSocketServerHandshaker live;

    ConsoleHandler(
            ConsoleAuthenticator authenticator,
            ConsoleApi api,
            StaticResources resources,
            LiveViewPublisher publisher,
            MetricsRoute metrics,
            Executor workers) {
        super(workers);
        this.authenticator = authenticator;
        this.api = api;
        this.resources = resources;
        this.publisher = publisher;
        this.metrics = metrics;
        this.workers = workers;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Object message) {
        if (message instanceof CloseWebSocketFrame close && live != null) {
            live.close(context, close.retain());
        } else if (message instanceof PingWebSocketFrame ping) {
            context.writeAndFlush(new PongWebSocketFrame(ping.content().retain()));
        } else if (!(message instanceof WebSocketFrame)) {
            super.channelRead0(context, message);
        }
    }

    @Override
    void handle(ConsoleExchange exchange, FullHttpRequest request) {
        var address = new QueryStringDecoder(request.uri());
        String path = path(address);
        if (path.equals(MetricsRoute.PATH)) {
            runAsync(exchange, metrics.admit(exchange, authenticator.scraperLogin(request)));
            return;
        }
        authenticator.check(request, exchange.tls() != null);
        if (path.equals(LIVE)) {
            watch(exchange, address, authenticator.authorizeRead(request, exchange.isOfStranger()));
        } else if (path.startsWith(API)) {
            handleApi(exchange, request, path);
        } else if (request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD)) {
            exchange.respond(page(path));
        } else {
            throw new HttpStatusException(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET and HEAD are allowed.");
        }
    }

    private StaticResources.Resource page(String path) {
        StaticResources.Resource page = resources.at(path);
        if (page == null) {
            throw ConsoleApi.notFound();
        }
        return page;
    }

    private void handleApi(ConsoleExchange exchange, FullHttpRequest request, String path) {
        if (path.equals("/api/me")) {
            exchange.respond(describeLogin(exchange, request));
        } else if (path.equals("/api/openapi.json")) {
            exchange.respond(page("/openapi.json"));
        } else if (request.method().equals(HttpMethod.POST)) {
            JsonNode body = ConsoleApi.parse(ByteBufUtil.getBytes(request.content()));
            if (path.equals("/api/unlock")) {
                exchange.respondWithCookie(
                        true, authenticator.unlock(body.path("key").asText()));
            } else if (path.equals("/api/logout")) {
                exchange.respondWithCookie(false, authenticator.logOut(request));
            } else if (path.equals(ConsoleLoginLink.ROUTE)) {
                exchange.respond(Map.of("link", authenticator.link(exchange.tls())));
            } else {
                dispatch(exchange, Map::of, body);
            }
        } else if (request.method().equals(HttpMethod.GET)) {
            dispatch(exchange, new QueryStringDecoder(request.uri())::parameters, MissingNode.getInstance());
        } else {
            throw new HttpStatusException(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET and POST are allowed.");
        }
    }

    private Map<String, Object> describeLogin(ConsoleExchange exchange, FullHttpRequest request) {
        BrowserLogin who = authenticator.login(request);
        Member member = who == null ? null : who.member();
        return Map.of(
                "unlocked",
                who != null,
                "member",
                member == null ? "" : member.name(),
                "refusal",
                authenticator.refusalToRead(request, exchange.isOfStranger()),
                "commit",
                who == null ? "" : SourceCommit.describe());
    }

    /** @param query called on a worker thread, where a malformed query becomes an error response */
    private void dispatch(ConsoleExchange exchange, Supplier<Map<String, List<String>>> query, JsonNode body) {
        FullHttpRequest request = exchange.request();
        List<String> path = parts(request.uri());
        Optional<ApiRoute> found = api.find(request.method(), path);
        BrowserLogin who = found.filter(ApiRoute::changes).isPresent()
                ? authenticator.requireLogin(request)
                : authenticator.authorizeRead(request, exchange.isOfStranger());
        ApiRoute route = found.orElseThrow(ConsoleApi::notFound);
        Map<String, String> segments = route.match(path).orElseThrow();
        runAsync(exchange, () -> api.answer(route, new ApiRequest(segments, query.get(), body, who)));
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
            LOG.log(Level.DEBUG, "cannot stream the space " + space + " to a browser", e);
        }
        context.writeAndFlush(new CloseWebSocketFrame(1008, "no such space, or too many browsers"))
                .addListener(ChannelFutureListener.CLOSE);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent && live != null) {
            context.writeAndFlush(new PingWebSocketFrame()); // the write fails if the browser is gone
        } else {
            super.userEventTriggered(context, event);
        }
    }
}
