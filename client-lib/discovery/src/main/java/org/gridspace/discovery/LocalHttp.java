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
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.ServicePort;
import org.gridspace.keys.Tls;
import org.jspecify.annotations.Nullable;

/**
 * A small HTTP server that serves a fixed set of pages on one address, such as {@code /peers} and the proxy jars. A
 * request path must match a page exactly; the server never accesses the file system. At most four requests are handled
 * concurrently, and up to 64 more are queued. Thread-safe.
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
    private final Identity identity;
    private final Map<String, Page> pages = new ConcurrentHashMap<>();

    /** A page that the server can serve. */
    public interface Page {
        /** Returns the media type of the page. */
        String type();

        /** Returns the current content of the page. Called for each request. */
        byte[] content() throws IOException;

        /** Returns a page with fixed content. */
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

    private LocalHttp(HttpServer server, String host, Identity identity) {
        this.identity = identity;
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
                DaemonThreads.numbered("gridspace-http"));
        pool.allowCoreThreadTimeOut(true);
        server.setExecutor(pool);
        server.createContext("/", this::answer);
    }

    /**
     * Sets timeouts of 10 seconds for receiving a request and 30 seconds for sending a response, unless the user has
     * set them. The timeouts apply to all JDK HTTP servers in the process. Call this method only in a dedicated tracker
     * or host process, and before the first server is started.
     */
    public static void dropSlow() {
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
        System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "30");
    }

    /**
     * Returns whether the module {@code jdk.httpserver} is available. A modular application or a custom runtime image
     * may lack it.
     */
    public static boolean isPossible() {
        return ModuleLayer.boot().findModule("jdk.httpserver").isPresent();
    }

    /**
     * Starts a server without any pages.
     *
     * @param host the address to listen on
     * @param port the port to listen on, or 0 for {@link ServicePort#DOWNLOADS}
     * @throws BindException if the port is in use; the message names the host and the port
     */
    public static LocalHttp start(String host, int port, Identity identity) throws IOException {
        try {
            InetAddress address = InetAddress.getByName(host);
            HttpServer server = ServicePort.DOWNLOADS.bind(
                    address, port, candidate -> server(new InetSocketAddress(address, candidate), identity));
            LocalHttp http = new LocalHttp(server, host, identity);
            startFromDaemonThread(http.server);
            return http;
        } catch (BindException e) {
            throw taken(host, port, e);
        }
    }

    /** Starts a server with the default credentials of the process. */
    public static LocalHttp start(String host, int port) throws IOException {
        return start(host, port, ProcessCredentials.identity());
    }

    /** Creates an HTTPS server if the identity has credentials, and otherwise a plain HTTP server. */
    private static HttpServer server(InetSocketAddress place, Identity identity) throws IOException {
        MemberCredentials keys = identity.credentials();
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

    /** Returns the reason why the client is rejected, or null if it is admitted. */
    private @Nullable String refusal(HttpExchange exchange) {
        try {
            if (exchange instanceof HttpsExchange secure) {
                MemberCredentials keys = Objects.requireNonNull(identity.credentials());
                keys.refresh();
                keys.admit(secure.getSSLSession());
            }
            return null;
        } catch (NotAdmitted e) {
            return e.getMessage() + "\n";
        }
    }

    /** Returns the exception to throw when the given port cannot be bound. */
    public static BindException taken(String host, int port, @Nullable Throwable cause) {
        BindException exception = new BindException(
                "cannot listen on " + new TrackerAddress(host, port)
                        + ": the port is in use, or the address does not belong to this machine; choose another port or address");
        exception.initCause(cause);
        return exception;
    }

    /** Adds a page at the given path, replacing any existing page. */
    public void serve(String path, Page page) {
        pages.put(path, page);
    }

    /**
     * Returns the base URI {@code http://host:port}, without a trailing slash. The scheme is {@code https} if the
     * server has credentials.
     */
    public URI uri() {
        return uri;
    }

    private void answer(HttpExchange exchange) {
        try (exchange) {
            if (identity.excludes(exchange.getLocalAddress(), exchange.getRemoteAddress())) {
                return; // closing the exchange without a response closes the connection
            }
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
            LOG.log(Level.DEBUG, "The connection to an HTTP client failed", e);
        }
    }

    private static void send(HttpExchange exchange, Page page) throws IOException {
        byte[] content;
        try {
            content = page.content();
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.WARNING, "Cannot generate the content of an HTTP page", e);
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

    /**
     * Starts the server from a daemon thread. The server's thread inherits the daemon status, so it does not keep the
     * program alive.
     */
    private static void startFromDaemonThread(HttpServer server) {
        Thread starter = DaemonThreads.start("gridspace-http", server::start);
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
