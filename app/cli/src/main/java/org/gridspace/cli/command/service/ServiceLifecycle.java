package org.gridspace.cli.command.service;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.logging.log4j.LogManager;
import org.gridspace.cli.command.CloseOnShutdown;
import org.gridspace.cli.command.VersionProvider;
import org.gridspace.cli.outcome.ExitCode;

/**
 * Announces that a service starts and that it is ready, and then blocks until the service stops. If a signal ends the process first,
 * {@link CloseOnShutdown} closes the service.
 */
public final class ServiceLifecycle {
    private static final String READY_FILE = "GRIDSPACE_READY_FILE";

    private ServiceLifecycle() {}

    /**
     * Logs the version and the commit. Call it once the service has been created: a refusal to start then remains a single line, and a
     * node has opened its log file.
     */
    static void logVersion(String service) {
        LogManager.getLogger(ServiceLifecycle.class)
                .info("Starting {}: {}", service, String.join(", ", new VersionProvider().getVersion()));
    }

    /** Returns whether a readiness probe watches the service. Unlike systemd, a probe does not end a slow start. */
    static boolean isProbed() {
        return System.getenv(READY_FILE) != null;
    }

    /**
     * Blocks until a service has stopped by itself.
     *
     * @param <E> the exception thrown if the service stopped because of a failure
     */
    @FunctionalInterface
    public interface Termination<E extends Exception> {
        void await() throws InterruptedException, E;
    }

    /**
     * Notifies systemd that the service is ready, if systemd expects that. Uses {@code systemd-notify} because Java has
     * no Unix datagram sockets.
     */
    static void notifySystemd() throws IOException, InterruptedException {
        if (System.getenv("NOTIFY_SOCKET") != null) {
            new ProcessBuilder("systemd-notify", "--ready").inheritIO().start().waitFor();
        }
    }

    /** Like {@link #serve(PrintWriter, String)}, but returns when the service has stopped gracefully. */
    public static <E extends Exception> int serve(PrintWriter out, String ready, Termination<E> end)
            throws IOException, InterruptedException, E {
        out.println("READY " + ready);
        out.flush();
        if (isProbed()) {
            Files.writeString(Path.of(System.getenv(READY_FILE)), ready + "\n");
        }
        end.await();
        return ExitCode.DONE.number();
    }
}
