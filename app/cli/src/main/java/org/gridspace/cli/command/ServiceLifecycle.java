package org.gridspace.cli.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.cli.outcome.ExitCode;

/**
 * Announces that a service is ready, and then blocks until the service stops. If a signal ends the process first,
 * {@link CloseOnShutdown} closes the service.
 */
final class ServiceLifecycle {
    private ServiceLifecycle() {}

    /**
     * Blocks until a service has stopped by itself.
     *
     * @param <E> the exception thrown if the service stopped because of a failure
     */
    @FunctionalInterface
    interface Termination<E extends Exception> {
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
    static <E extends Exception> int serve(PrintWriter out, String ready, Termination<E> end)
            throws IOException, InterruptedException, E {
        out.println("READY " + ready);
        out.flush();
        String probed = System.getenv("GRIDSPACE_READY_FILE");
        if (probed != null) {
            Files.writeString(Path.of(probed), ready + "\n");
        }
        end.await();
        return ExitCode.DONE.number();
    }
}
