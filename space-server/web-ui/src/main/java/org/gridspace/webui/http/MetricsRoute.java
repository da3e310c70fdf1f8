package org.gridspace.webui.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.webui.metrics.Metric;
import org.gridspace.webui.metrics.Scrape;
import org.jspecify.annotations.Nullable;

/** Implements {@code GET /metrics}, for a console and for a {@link MetricsServer}. Thread-safe. */
record MetricsRoute(ScrapeAuthenticator authenticator, Source source) {
    static final String PATH = "/metrics";

    /** Supplies the values of a scrape. */
    @FunctionalInterface
    interface Source {
        /** Reports what a login may see, or everything if the login is null. May block. */
        void report(Scrape scrape, @Nullable BrowserLogin who);
    }

    /** The body of a response, in the text format of Prometheus. */
    record Text(byte[] content) {}

    /**
     * Authenticates a request, and returns the call that answers it.
     *
     * @param browser the login that the request's cookie identifies, if any
     */
    HttpRequestHandler.BlockingCall admit(ConsoleExchange exchange, @Nullable BrowserLogin browser) {
        HttpMethod method = exchange.request().method();
        if (!method.equals(HttpMethod.GET) && !method.equals(HttpMethod.HEAD)) {
            throw new HttpStatusException(HttpResponseStatus.METHOD_NOT_ALLOWED, "Only GET and HEAD are allowed.");
        }
        var from = (InetSocketAddress) exchange.context().channel().remoteAddress();
        boolean isLocalUser = from.getAddress().isLoopbackAddress() && !exchange.isOfStranger();
        BrowserLogin who = authenticator.authorize(exchange.request(), isLocalUser, exchange.tls(), browser);
        return () -> {
            var scrape = new Scrape();
            source.report(scrape, who);
            MemberCredentials keys = authenticator.keys();
            if (keys != null) {
                keys.refresh();
                scrape.set(
                        Metric.CERTIFICATE_EXPIRY_TIMESTAMP_SECONDS,
                        keys.certificate().getNotAfter().toInstant().getEpochSecond());
            }
            return CompletableFuture.completedFuture(new Text(scrape.text()));
        };
    }
}
