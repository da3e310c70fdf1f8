package org.gridspace.webui.http;

import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.net.BindException;
import java.net.URI;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Member;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.webui.metrics.Scrape;
import org.jspecify.annotations.Nullable;

/** A web server that serves only {@code /metrics}, for a process without a console. Thread-safe. */
public final class MetricsServer implements AutoCloseable {
    private final HttpListener listener;
    private final ExecutorService scrapes =
            Executors.newSingleThreadExecutor(DaemonThreads.numbered("gridspace-scrape"));

    /** Supplies the values of a scrape. */
    @FunctionalInterface
    public interface Source {
        /** Reports what a member may see, or everything if the member is null. May block. */
        void report(Scrape scrape, @Nullable Member reader);
    }

    private MetricsServer(HttpListener listener) {
        this.listener = listener;
    }

    /**
     * Starts the server.
     *
     * @param host the address to listen on; with credentials, the server requires HTTPS unless this is a loopback
     *     address
     * @param port the port, or 0 for any free port
     * @param token the token that scrapers may present, or null for none
     * @throws BindException if the port is in use; the message names it
     */
    public static MetricsServer start(
            String host, int port, Identity identity, @Nullable MetricsToken token, Source source) throws IOException {
        MemberCredentials keys = identity.credentials();
        var listener = new HttpListener("gridspace-metrics", host, port, identity);
        var server = new MetricsServer(listener);
        var route = new MetricsRoute(
                new ScrapeAuthenticator(keys, token, host, listener.requiresTls()),
                (scrape, who) -> source.report(scrape, who != null && who.isGuest() ? who.member() : null));
        listener.accept(request -> null, () -> new Handler(route, server.scrapes));
        return server;
    }

    /** Returns the URL of the metrics. */
    public URI uri() {
        return listener.uri().resolve(MetricsRoute.PATH);
    }

    @Override
    public void close() {
        scrapes.shutdownNow();
        listener.close();
    }

    private static final class Handler extends HttpRequestHandler {
        private final MetricsRoute route;

        Handler(MetricsRoute route, Executor scrapes) {
            super(scrapes);
            this.route = route;
        }

        @Override
        void handle(ConsoleExchange exchange, FullHttpRequest request) {
            if (!path(new QueryStringDecoder(request.uri())).equals(MetricsRoute.PATH)) {
                throw new HttpStatusException(HttpResponseStatus.NOT_FOUND, "This port serves only /metrics.");
            }
            runAsync(exchange, route.admit(exchange, null));
        }
    }
}
