package org.gridspace.discovery;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.Tls;
import org.jspecify.annotations.Nullable;

/**
 * A small HTTP server for a fixed set of pages, on one address: what {@code /peers} and the download of proxies need. A
 * path either is one of the pages, letter by letter, or isn't found; there's no file system behind it. At most four
 * requests are worked on at a time, and 64 wait. Thread-safe.
 */
public final class LocalHttp implements AutoCloseable {
    private static final Logger LOG = System.getLogger(LocalHttp.class.getName());
    private static final int THREADS = 4;
    private static final int WAITING = 64;
    private static final int OK = 200;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int METHOD_NOT_ALLOWED = 405;
    private static final int FAILED = 500;
    private static final int NO_BODY = -1;
    private static final String TEXT = "text/plain";

    private final HttpServer server;
    private final ThreadPoolExecutor pool;
    private final URI uri;
    private final Map<String, Page> pages = new ConcurrentHashMap<>();

    /** One page. */
    public interface Page {
        /** Its media type. */
        String type();

        /** Its content at the time of the request. */
        byte[] content() throws IOException;

        /** A page that never changes. */
        static Page of(String type, byte[] content) {
            return new Page() {
                @Override
                public String type() {
                    return type;
                }

                @Override
                public byte[] content() {
                    return content;
                }
            };
        }
    }

    private LocalHttp(HttpServer server, String host) {
        this.server = server;
        String shown = GridNetwork.advertised(host);
        uri = URI.create((server instanceof HttpsServer ? "https://" : "http://")
                + new TrackerAddress(shown, server.getAddress().getPort()));
        pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                30,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(WAITING),
                TrackerSearch.threads("gridspace-http"));
        pool.allowCoreThreadTimeOut(true);
        server.setExecutor(pool);
        server.createContext("/", this::answer);
    }

    /**
     * Drops a request that takes longer than ten seconds to arrive, and an answer that nobody reads for thirty. That holds for all of the JDK's servers in a process: only one that
     * is a tracker or a host and nothing else may ask for it, before the first is started. What its user has set stays.
     */
    public static void dropSlow() {
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "30");
    }

    /** Whether this Java has such servers: a program that is a module, or a Java that was made for one, may lack them. */
    public static boolean isPossible() {
        return ModuleLayer.boot().findModule("jdk.httpserver").isPresent();
    }

    /**
     * Listens and answers from now on, with no page yet.
     *
     * @param port 0: any free one
     * @throws BindException naming host and port, if it's taken
     */
    public static LocalHttp start(String host, int port) throws IOException {
        try {
            LocalHttp http = new LocalHttp(server(new InetSocketAddress(host, port)), host);
            startAside(http.server);
            return http;
        } catch (BindException e) {
            throw taken(host, port, e);
        }
    }

    /** With keys, one that speaks TLS. */
    private static HttpServer server(InetSocketAddress place) throws IOException {
        Membership keys = Keys.ofProcess();
        if (keys == null) {
            return HttpServer.create(place, 0);
        }
        HttpsServer server = HttpsServer.create(place, 0);
        server.setHttpsConfigurator(new HttpsConfigurator(keys.context()) {
            @Override
            public void configure(HttpsParameters parameters) {
                parameters.setSSLParameters(Tls.parameters());
            }
        });
        return server;
    }

    /** Why a client isn't answered; null if it is. */
    private static @Nullable String refusal(HttpExchange exchange) {
        try {
            if (exchange instanceof HttpsExchange secure) {
                Membership keys = Objects.requireNonNull(Keys.ofProcess());
                keys.refresh();
                keys.admit(secure.getSSLSession());
            }
            return null;
        } catch (NotAdmitted e) {
            return e.getMessage() + "\n";
        }
    }

    /** What to throw when a port can't be had. */
    public static BindException taken(String host, int port, @Nullable Throwable cause) {
        BindException exception = new BindException("can't listen on " + new TrackerAddress(host, port)
                + ": another program does, or the address isn't this machine's");
        exception.initCause(cause);
        return exception;
    }

    /** Adds a page or replaces it. */
    public void serve(String path, Page page) {
        pages.put(path, page);
    }

    /** {@code http://host:port}, or with keys {@code https}, without a slash at the end. */
    public URI uri() {
        return uri;
    }

    private void answer(HttpExchange exchange) {
        try (exchange) {
            String method = exchange.getRequestMethod();
            Page page = pages.get(exchange.getRequestURI().getPath());
            String refusal = refusal(exchange);
            if (refusal != null) {
                send(exchange, FORBIDDEN, TEXT, refusal.getBytes(StandardCharsets.UTF_8));
            } else if (page == null) {
                send(exchange, NOT_FOUND, TEXT, "Not found\n".getBytes(StandardCharsets.UTF_8));
            } else if (!method.equals("GET") && !method.equals("HEAD")) {
                exchange.getResponseHeaders().set("Allow", "GET, HEAD");
                send(exchange, METHOD_NOT_ALLOWED, TEXT, "GET only\n".getBytes(StandardCharsets.UTF_8));
            } else {
                send(exchange, page);
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "A client went away", e);
        }
    }

    private static void send(HttpExchange exchange, Page page) throws IOException {
        byte[] content;
        try {
            content = page.content();
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.WARNING, "A page can't be shown", e);
            send(exchange, FAILED, TEXT, "Failed\n".getBytes(StandardCharsets.UTF_8));
            return;
        }
        send(exchange, OK, page.type(), content);
    }

    private static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
        if (exchange.getRequestMethod().equals("HEAD")) {
            exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
            exchange.sendResponseHeaders(status, NO_BODY);
        } else {
            exchange.sendResponseHeaders(status, body.length == 0 ? NO_BODY : body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        pool.shutdownNow();
    }

    /** Its thread is like the one that starts it: one that would keep a program alive after its last task isn't wanted. */
    private static void startAside(HttpServer server) {
        var starter = new Thread(server::start, "gridspace-http");
        starter.setDaemon(true);
        starter.start();
        boolean isInterrupted = false;
        while (starter.isAlive()) {
            try {
                starter.join();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
