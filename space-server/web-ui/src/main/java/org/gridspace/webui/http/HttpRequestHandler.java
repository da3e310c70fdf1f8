package org.gridspace.webui.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Handles the requests of one connection, one at a time. Confined to its event loop; calls that may block run on other
 * threads.
 */
abstract class HttpRequestHandler extends SimpleChannelInboundHandler<Object> {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(HttpRequestHandler.class.getName());
    private static final int TIMEOUT_SECONDS = 15;

    private final Executor workers;
    private boolean answering;

    HttpRequestHandler(Executor workers) {
        this.workers = workers;
    }

    /** Responds to a well-formed request, now or later, or throws an {@link HttpStatusException}. */
    abstract void handle(ConsoleExchange exchange, FullHttpRequest request);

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
        if (!(message instanceof FullHttpRequest request)) {
            context.close();
            return;
        }
        answering = true;
        var exchange = new ConsoleExchange(context, request, () -> next(context));
        try {
            if (!request.decoderResult().isSuccess()) {
                throw unreadable(request.decoderResult().cause());
            }
            handle(exchange, request);
        } catch (HttpStatusException e) {
            exchange.refuse(e);
        }
    }

    private static HttpStatusException unreadable(Throwable cause) {
        if (cause instanceof TooLongHttpHeaderException) {
            return new HttpStatusException(
                    HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "The request headers are too large. Delete the browser's cookies for this host name.");
        } else if (cause instanceof TooLongHttpLineException) {
            return new HttpStatusException(
                    HttpResponseStatus.REQUEST_URI_TOO_LONG,
                    "The URL is too long. The limit is " + HttpConnectionLimiter.MAX_REQUEST_LINE + " bytes.");
        } else if (cause instanceof TooLongHttpContentException) {
            return new HttpStatusException(
                    HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                    "The request body is too large. Log in, or write large values from a program.");
        }
        return new HttpStatusException(HttpResponseStatus.BAD_REQUEST, "The request is not valid HTTP.");
    }

    static String path(QueryStringDecoder address) {
        try {
            return address.path();
        } catch (IllegalArgumentException e) {
            throw new HttpStatusException(
                    HttpResponseStatus.BAD_REQUEST, "The URL is malformed. Write a percent sign as %25.");
        }
    }

    /** A call that may block before it returns its future. */
    @FunctionalInterface
    interface BlockingCall {
        CompletableFuture<?> begin() throws IOException;
    }

    /** Runs a call on a worker thread and sends its result as the response. */
    final void runAsync(ConsoleExchange exchange, BlockingCall asking) {
        try {
            workers.execute(() -> start(asking).whenComplete((value, problem) -> {
                if (problem == null) {
                    exchange.respond(value);
                } else {
                    exchange.fail(problem);
                }
            }));
        } catch (RejectedExecutionException e) {
            throw new HttpStatusException(HttpResponseStatus.SERVICE_UNAVAILABLE, "The server is shutting down.");
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // every failure becomes an error response
    private static CompletableFuture<?> start(BlockingCall asking) {
        try {
            return asking.begin().copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (RuntimeException | IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
        if (event instanceof IdleStateEvent) {
            context.close();
        } else {
            super.userEventTriggered(context, event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.log(Level.DEBUG, "an HTTP connection failed", cause);
        context.close();
    }
}
