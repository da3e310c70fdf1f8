package org.gridspace.webui.http;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.BindException;
import java.net.URI;
import java.time.Clock;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Consumer;
import org.gridspace.admin.grid.GridMonitor;
import org.gridspace.admin.grid.KnownSpaces;
import org.gridspace.admin.job.TimelineAdvisor;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.admin.timeline.JobTimelines;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.webui.metrics.GridMetrics;
import org.gridspace.webui.metrics.Scrape;
import org.jspecify.annotations.Nullable;

/** The web server of the console, which serves pages, a JSON API under {@code /api}, and metrics. Thread-safe. */
public final class ConsoleServer implements AutoCloseable {
    private static final int WORKERS = 4;

    private final HttpListener listener;
    private final ScheduledThreadPoolExecutor workers;
    private final LiveViewPublisher publisher;
    private final ConsoleAuthenticator authenticator;

    private ConsoleServer(
            HttpListener listener,
            ScheduledThreadPoolExecutor workers,
            LiveViewPublisher publisher,
            ConsoleAuthenticator authenticator) {
        this.listener = listener;
        this.workers = workers;
        this.publisher = publisher;
        this.authenticator = authenticator;
    }

    /** Starts a server without a token for scrapers. */
    public static ConsoleServer start(String host, int port, SpaceDirectory spaceDirectory, Identity identity)
            throws IOException {
        return start(host, port, spaceDirectory, identity, null);
    }

    /** Starts a server that remembers nothing across a restart, and has only the usual metrics. */
    public static ConsoleServer start(
            String host,
            int port,
            SpaceDirectory spaceDirectory,
            Identity identity,
            @Nullable MetricsToken metricsToken)
            throws IOException {
        return start(host, port, spaceDirectory, identity, metricsToken, KnownSpaces.inMemory(), scrape -> {});
    }

    /**
     * Starts the server.
     *
     * @param host the address to listen on; a console with credentials serves only HTTPS unless this is a loopback
     *     address
     * @param port the port, or 0 for any free port
     * @param spaceDirectory the spaces to show; closed together with this server
     * @param identity the identity with which the console authenticates itself and linked browsers
     * @param metricsToken the token with which a scraper may read {@code /metrics}, or null for none
     * @param known the spaces that are reported as down unless they answer
     * @param moreMetrics adds metrics that every scraper may see
     * @throws BindException if the port is in use; the message names it
     */
    public static ConsoleServer start(
            String host,
            int port,
            SpaceDirectory spaceDirectory,
            Identity identity,
            @Nullable MetricsToken metricsToken,
            KnownSpaces known,
            Consumer<Scrape> moreMetrics)
            throws IOException {
        MemberCredentials keys = identity.credentials();
        var listener = new HttpListener("gridspace-console", host, port, identity);
        URI uri = listener.uri();
        var workers = new ScheduledThreadPoolExecutor(WORKERS, new DefaultThreadFactory("gridspace-console-ask", true));
        workers.setRemoveOnCancelPolicy(true);
        var timelines = new JobTimelines();
        var publisher = new LiveViewPublisher(
                spaceDirectory, new GridMonitor(spaceDirectory, new TimelineAdvisor(timelines), known), workers);
        var api = new ConsoleApi(publisher, timelines, identity);
        var resources = new StaticResources();
        var authenticator = new ConsoleAuthenticator(
                uri,
                listener.port(),
                names(GridNetwork.advertised(host), listener.port()),
                keys,
                identity.isPrivate(),
                Clock.systemUTC());
        var metrics = new MetricsRoute(
                new ScrapeAuthenticator(keys, metricsToken, host, listener.requiresTls()), (scrape, who) -> {
                    GridMetrics.report(scrape, publisher.grid(), api.grid().visibleTo(who));
                    moreMetrics.accept(scrape);
                });
        listener.accept(
                authenticator::login,
                () -> new ConsoleHandler(authenticator, api, resources, publisher, metrics, workers));
        if (keys != null) {
            spaceDirectory.announce(keys.member().name(), uri.getAuthority(), Map.of());
        }
        return new ConsoleServer(listener, workers, publisher, authenticator);
    }

    /**
     * Starts a server for one user. It listens on loopback, is not announced to the grid, and shows data only to
     * browsers that have opened {@link #unlockedUri}.
     *
     * @param port the preferred port; a free port is used if it is 0 or unavailable
     * @param spaceDirectory the spaces to show; closed together with this server
     */
    public static ConsoleServer startPrivate(int port, SpaceDirectory spaceDirectory) throws IOException {
        Identity identity = Identity.ANONYMOUS.asPrivate();
        try {
            return start(GridNetwork.LOOPBACK, port, spaceDirectory, identity);
        } catch (BindException e) {
            return start(GridNetwork.LOOPBACK, 0, spaceDirectory, identity);
        }
    }

    private static Set<String> names(String host, int port) {
        var names = new HashSet<String>();
        for (String each : new String[] {host, "localhost", "127.0.0.1", "::1"}) {
            names.add(new TrackerAddress(each, port).toString());
        }
        return names;
    }

    /** Returns the URL of the console. */
    public URI uri() {
        return listener.uri();
    }

    /**
     * Returns a URL that also grants permission to make changes. The key is in the fragment, which browsers do not send
     * in requests.
     */
    public URI unlockedUri() {
        return URI.create(authenticator.ownLink());
    }

    @Override
    public void close() {
        listener.close();
        workers.shutdownNow();
        publisher.close();
    }
}
