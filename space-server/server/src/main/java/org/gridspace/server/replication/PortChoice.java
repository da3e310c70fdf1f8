package org.gridspace.server.replication;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Finds a port on which nobody listens. Ratis wants its number before it listens itself, and somebody else may be quicker: then another one is to be found. */
@FunctionalInterface
interface PortChoice {
    /** So often somebody else may be quicker. */
    int MOST_PORTS = 10;

    /** @param preferred the port of the last time; 0 if there was none */
    int port(String address, int preferred) throws IOException;

    /** One of the system's choice, unless the preferred one is free. */
    static int free(String address, int preferred) throws IOException {
        InetAddress local = InetAddress.getByName(address);
        if (preferred != 0) {
            try (var socket = new ServerSocket()) {
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(local, preferred));
                return preferred;
            } catch (IOException e) {
                log("port " + preferred + " of the last time is taken: another one, which the other hosts are told");
            }
        }
        try (var socket = new ServerSocket(0, 1, local)) {
            return socket.getLocalPort();
        }
    }

    private static void log(String line) {
        System.getLogger(PortChoice.class.getName()).log(Level.INFO, line);
    }

    /** Opens a host with a port of its choice. */
    @FunctionalInterface
    interface Opening {
        /** Each time with a port that is free just now. */
        RaftHost open() throws IOException;
    }

    /** Opens it once more whenever somebody else has taken its port meanwhile. */
    static RaftHost retrying(Opening opening) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return opening.open();
            } catch (IOException | RuntimeException e) {
                if (attempt == MOST_PORTS || !isTaken(e)) {
                    throw e;
                }
                log("another process has just taken the port that was free: another one");
            }
        }
    }

    private static boolean isTaken(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException
                    || String.valueOf(cause.getMessage()).startsWith("Failed to bind")) {
                return true;
            }
        }
        return false;
    }
}
