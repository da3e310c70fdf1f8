package org.gridspace.discovery;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Identity;
import org.gridspace.keys.MemberCredentials;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.ServicePort;
import org.gridspace.keys.Sockets;
import org.gridspace.keys.Tls;
import org.jspecify.annotations.Nullable;

/**
 * A small HTTP server that serves a fixed set of pages on one address, such as {@code /peers} and the proxy jars. A
 * request path must match a page exactly; the server never accesses the file system. At most four requests are handled
 * concurrently, and up to 64 more are queued. Each connection carries one request. The JDK's HTTP server is not used,
 * because it cannot close another user's connection before a whole request has arrived. Thread-safe.
 */
public final class LocalHttp implements AutoCloseable {
    private static final Logger LOG = System.getLogger(LocalHttp.class.getName());
    private static final int THREADS = 4;
    private static final int WAITING = 64;
    private static final int MAX_CONNECTIONS = 256;
    private static final int MAX_HEAD_BYTES = 16 << 10;
    private static final long CONNECTION_SECONDS = 30;
    private static final Pattern REQUEST_LINE = Pattern.compile("(\\S+) (\\S+) HTTP/1\\.\\d\\s");

    private final URI uri;
    private final Identity identity;
    private final Map<String, Page> pages = new ConcurrentHashMap<>();
    private final Semaphore answering = new Semaphore(THREADS, true);
    private final Runnable stopAccepting;

    /** The connections, oldest first, and whether each waits for its client. Guarded by itself. */
    private final Map<Socket, Boolean> connections = new LinkedHashMap<>();

    private record Response(String status, String type, byte[] body) {
        Response(String status, String line) {
            this(status, "text/plain", (line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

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

    private LocalHttp(ServerSocket listening, String host, Identity identity) {
        this.identity = identity;
        uri = URI.create((identity.isMember() ? "https://" : "http://")
                + new TrackerAddress(GridNetwork.advertised(host), listening.getLocalPort()));
        stopAccepting = Sockets.acceptAdmitted("gridspace-http", listening, identity, this::accept);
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
            ServerSocket listening = ServicePort.DOWNLOADS.bind(
                    address, port, candidate -> new ServerSocket(candidate, MAX_CONNECTIONS, address));
            return new LocalHttp(listening, host, identity);
        } catch (BindException e) {
            throw taken(host, port, e);
        }
    }

    /** Starts a server with the default credentials of the process. */
    public static LocalHttp start(String host, int port) throws IOException {
        return start(host, port, ProcessCredentials.identity());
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

    /** Gives a connection a thread. At the limit, the oldest one that waits for its client makes room. */
    private void accept(Socket socket) {
        synchronized (connections) {
            if (connections.size() >= MAX_CONNECTIONS) {
                connections.entrySet().stream()
                        .filter(Map.Entry::getValue)
                        .findFirst()
                        .map(Map.Entry::getKey)
                        .ifPresent(this::drop);
            }
            connections.put(socket, true);
        }
        CompletableFuture.delayedExecutor(CONNECTION_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> drop(socket));
        DaemonThreads.start("gridspace-http", () -> {
            try {
                exchange(socket);
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "The connection to an HTTP client failed", e);
            } finally {
                drop(socket);
            }
        });
    }

    private void drop(Socket socket) {
        synchronized (connections) {
            connections.remove(socket);
        }
        Sockets.closeQuietly(socket);
    }

    private void setWaiting(Socket socket, boolean isWaiting) {
        synchronized (connections) {
            connections.replace(socket, isWaiting);
        }
    }

    private void exchange(Socket plain) throws IOException {
        plain.setTcpNoDelay(true);
        Socket socket = plain;
        MemberCredentials keys = identity.credentials();
        if (keys != null) {
            var secure = (SSLSocket) keys.context().getSocketFactory().createSocket(plain, null, true);
            secure.setSSLParameters(Tls.parameters());
            socket = secure;
        }
        var in = new BufferedInputStream(socket.getInputStream());
        String head = readHead(in);
        if (answering.getQueueLength() >= WAITING) {
            return;
        }
        setWaiting(plain, false);
        answering.acquireUninterruptibly();
        try {
            send(socket.getOutputStream(), respond(socket, head), head.startsWith("HEAD "));
        } finally {
            answering.release();
        }
        setWaiting(plain, true);
        socket.shutdownOutput();
        in.readNBytes(MAX_HEAD_BYTES); // closing with unread input would discard the response
    }

    /** Reads the request line and the headers, without their carriage returns. */
    private static String readHead(InputStream in) throws IOException {
        var head = new StringBuilder();
        for (int count = 0; head.indexOf("\n\n", head.length() - 2) < 0; count++) {
            int next = in.read();
            if (next < 0 || count == MAX_HEAD_BYTES) {
                throw new IOException("the request is incomplete or too long");
            } else if (next != '\r') {
                head.append((char) next);
            }
        }
        return head.toString();
    }

    private Response respond(Socket socket, String head) {
        Matcher request = REQUEST_LINE.matcher(head);
        Page page;
        try {
            if (socket instanceof SSLSocket secure) {
                MemberCredentials keys = Objects.requireNonNull(identity.credentials());
                keys.refresh();
                keys.admit(secure.getSession());
            }
            if (!request.lookingAt()) {
                return new Response("400 Bad Request", "Bad request");
            }
            page = pages.get(Objects.requireNonNullElse(new URI(request.group(2)).getPath(), ""));
        } catch (NotAdmitted e) {
            return new Response("403 Forbidden", String.valueOf(e.getMessage()));
        } catch (URISyntaxException e) {
            return new Response("400 Bad Request", "Bad request");
        }
        if (page == null) {
            return new Response("404 Not Found", "Not found");
        } else if (!request.group(1).equals("GET") && !request.group(1).equals("HEAD")) {
            return new Response("405 Method Not Allowed", "GET only");
        }
        try {
            return new Response("200 OK", page.type(), page.content());
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.WARNING, "Cannot generate the content of an HTTP page", e);
            return new Response("500 Internal Server Error", "Failed");
        }
    }

    private static void send(OutputStream out, Response response, boolean isHead) throws IOException {
        String head = "HTTP/1.1 " + response.status + "\r\nContent-Type: " + response.type + "\r\nContent-Length: "
                + response.body.length
                + "\r\nX-Content-Type-Options: nosniff\r\nAllow: GET, HEAD\r\nConnection: close\r\n\r\n";
        out.write(head.getBytes(StandardCharsets.US_ASCII));
        if (!isHead) {
            out.write(response.body);
        }
    }

    @Override
    public void close() {
        stopAccepting.run();
        synchronized (connections) {
            connections.keySet().forEach(Sockets::closeQuietly);
        }
    }
}
