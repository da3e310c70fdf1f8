package org.gridspace.keys;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * The TCP ports on which services listen if no port is configured. They all lie in the range {@value #FIRST} to
 * {@value #LAST}, so that one firewall rule covers them. A relay allocates its ports from the bottom of the same range.
 */
public enum ServicePort {
    /** Gossip between members. */
    GOSSIP(4170),
    /** Chunks of large data that a worker uploads to other workers. */
    CHUNKS(4231),
    /** Downloads of Jini proxies over HTTP. */
    DOWNLOADS(4232),
    /** Replication between hosts. */
    REPLICATION(4233),
    /** All access to a space. */
    SPACE(4234),
    /** Jini calls outside a session: those of plain Jini clients, events, and administration. */
    JINI_CALLS(4235);

    /** The first port of the range. */
    public static final int FIRST = 4170;

    /** The last port of the range. */
    public static final int LAST = 4235;

    private static final int HIGHEST_SPARE = 4230;
    private static final int LOWEST_SPARE = 4172;

    private final int number;

    ServicePort(int number) {
        this.number = number;
    }

    /**
     * Starts a server on a given port.
     *
     * @param <T> the type of the server
     */
    @FunctionalInterface
    public interface Binder<T> {
        /**
         * Starts the server.
         *
         * @param port the port, or 0 for any free port
         * @throws BindException if the port is in use
         */
        T bind(int port) throws IOException;
    }

    /** Returns the exception to throw when a port cannot be bound. */
    public static BindException taken(String host, int port, @Nullable Throwable cause) {
        var exception = new BindException(
                "cannot listen on " + HostPort.text(host, port)
                        + ": the port is in use, or the address does not belong to this machine; choose another port or address");
        exception.initCause(cause);
        return exception;
    }

    /** Returns the port that is tried first. */
    public int number() {
        return number;
    }

    /**
     * Starts a server on the configured port or, if that is 0, on this service's port. If another process has that
     * port, uses the highest free spare port of the range, and any free port if there is none. On a loopback address,
     * which no firewall separates from its clients, 0 always means any free port.
     */
    public <T> T bind(InetAddress host, int configured, Binder<T> binder) throws IOException {
        if (configured != 0 || host.isLoopbackAddress()) {
            return binder.bind(configured);
        }
        int port = number;
        while (port >= LOWEST_SPARE || port == number) {
            try {
                return binder.bind(port);
            } catch (BindException e) {
                port = port == number ? HIGHEST_SPARE : port - 1;
            }
        }
        return binder.bind(0);
    }
}
