package org.gridspace.webui.http;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSession;
import org.gridspace.client.RequestRefused;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.webui.metrics.Scrape;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP request to the console, with methods for sending its response. The response is sent once, from any thread.
 *
 * @param context the connection
 * @param request the request
 * @param next runs on the event loop after the response has been written, if the connection stays open
 */
record ConsoleExchange(ChannelHandlerContext context, FullHttpRequest request, Runnable next) {
    // Logging configurations may use this name.
    private static final Logger LOG = System.getLogger(ConsoleExchange.class.getName());
    private static final String JSON = "application/json";
    private static final String NO_STORE = "no-store";
    private static final int LINGER_SECONDS = 5;
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; font-src 'self'; img-src 'self' data:; connect-src 'self'; "
                    + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'");

    /** Responds with a static resource. */
    void respond(StaticResources.Resource page) {
        String keep = page.isCacheable() ? "public, max-age=31536000, immutable" : "no-cache";
        write(response(HttpResponseStatus.OK, page.type(), page.content(), keep));
    }

    /** Responds with an image, a download or metrics, or with any other value as JSON. */
    void respond(@Nullable Object value) {
        if (value instanceof FieldImage image) {
            write(response(HttpResponseStatus.OK, image.type(), image.file(), NO_STORE));
        } else if (value instanceof FileDownload download) {
            var response = response(HttpResponseStatus.OK, "application/octet-stream", download.content(), NO_STORE);
            response.headers()
                    .set(HttpHeaderNames.CONTENT_DISPOSITION, "attachment; filename=\"" + download.name() + "\"");
            write(response);
        } else if (value instanceof MetricsRoute.Text metrics) {
            write(response(HttpResponseStatus.OK, Scrape.CONTENT_TYPE, metrics.content(), NO_STORE));
        } else {
            json(HttpResponseStatus.OK, value, null);
        }
    }

    /** Returns the TLS session of the connection, or null if it is not encrypted. */
    @Nullable
    SSLSession tls() {
        SslHandler handler = context.pipeline().get(SslHandler.class);
        return handler == null ? null : handler.engine().getSession();
    }

    /** Returns whether the client is a Unix user whom a grid without credentials does not admit. */
    boolean isOfStranger() {
        return Boolean.TRUE.equals(context.channel().attr(HttpListener.STRANGER).get());
    }

    /** Responds to a login or a logout, and sets the cookie. */
    void respondWithCookie(boolean isUnlocked, String cookie) {
        json(HttpResponseStatus.OK, Map.of("unlocked", isUnlocked), cookie);
    }

    /** Responds with the HTTP error that corresponds to an exception. */
    void fail(Throwable problem) {
        Throwable cause = problem;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        PolicyDenied denial = RequestRefused.denialOf(cause);
        if (cause instanceof HttpStatusException refused) {
            refuse(refused);
        } else if (denial != null) {
            refuse(new HttpStatusException(HttpResponseStatus.FORBIDDEN, String.valueOf(denial.getMessage())));
        } else if (cause instanceof IllegalArgumentException
                || cause instanceof RequestRefused
                || cause instanceof RequestDenied) {
            refuse(new HttpStatusException(HttpResponseStatus.BAD_REQUEST, String.valueOf(cause.getMessage())));
        } else if (cause instanceof NoSuchElementException) {
            refuse(new HttpStatusException(HttpResponseStatus.NOT_FOUND, String.valueOf(cause.getMessage())));
        } else if (cause instanceof IOException || cause instanceof TimeoutException) {
            LOG.log(Level.DEBUG, "a console request failed because its space is not responding", cause);
            refuse(HttpStatusException.spaceUnavailable());
        } else {
            LOG.log(Level.WARNING, "a console request failed unexpectedly", cause);
            refuse(new HttpStatusException(
                    HttpResponseStatus.INTERNAL_SERVER_ERROR, "Internal error. See the console's log for details."));
        }
    }

    void refuse(HttpStatusException refused) {
        json(refused.status(), Map.of("problem", String.valueOf(refused.getMessage())), null);
    }

    private void json(HttpResponseStatus status, @Nullable Object value, @Nullable String cookie) {
        try {
            DefaultFullHttpResponse response =
                    response(status, JSON, ConsoleApi.JSON.writeValueAsBytes(value), NO_STORE);
            if (cookie != null) {
                response.headers().set(HttpHeaderNames.SET_COOKIE, cookie);
            }
            write(response);
        } catch (JsonProcessingException e) {
            LOG.log(Level.WARNING, "cannot serialize a response as JSON", e);
            context.close();
        }
    }

    private DefaultFullHttpResponse response(HttpResponseStatus status, String type, byte[] body, String caching) {
        var response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                status,
                request.method().equals(HttpMethod.HEAD) ? Unpooled.EMPTY_BUFFER : Unpooled.wrappedBuffer(body));
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type);
        response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.length);
        response.headers().set(HttpHeaderNames.CACHE_CONTROL, caching);
        SECURITY_HEADERS.forEach((name, value) -> response.headers().set(name, value));
        return response;
    }

    private void write(DefaultFullHttpResponse response) {
        boolean isWhole = request.decoderResult().isSuccess();
        boolean stays = HttpUtil.isKeepAlive(request) && isWhole;
        response.headers()
                .set(HttpHeaderNames.CONNECTION, stays ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        context.writeAndFlush(response)
                .addListener(
                        stays ? written -> next.run() : isWhole ? ChannelFutureListener.CLOSE : this::lingeringClose);
    }

    /**
     * Discards the rest of the request before closing the connection. A client whose connection is closed while it is
     * still sending would not read the response.
     */
    private void lingeringClose(Future<?> written) {
        if (written.isSuccess() && context.channel() instanceof SocketChannel socket) {
            socket.shutdownOutput();
            socket.config().setAutoRead(true);
            socket.eventLoop().schedule(() -> socket.close(), LINGER_SECONDS, TimeUnit.SECONDS);
        } else {
            context.close();
        }
    }
}
