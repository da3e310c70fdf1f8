package org.gridspace.console.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.CountDownLatch;
import org.gridspace.console.outcome.ExitCode;

/** The life of a service, from its READY line to the signal that ends the process and runs its {@link ClosedAtExit}. */
final class ServiceLife {
    private ServiceLife() {}

    /**
     * What blocks until a service has ended by itself.
     *
     * @param <E> why it ended, if not in good order
     */
    @FunctionalInterface
    interface End<E extends Exception> {
        void await() throws InterruptedException, E;
    }

    /** Where systemd waits to hear that the service is ready, tells it: by its own tool, as Java has no such sockets. */
    static void tellSystemd() throws IOException, InterruptedException {
        if (System.getenv("NOTIFY_SOCKET") != null) {
            new ProcessBuilder("systemd-notify", "--ready").inheritIO().start().waitFor();
        }
    }

    /** Prints the READY line and blocks until the process ends. */
    static int serve(PrintWriter out, String ready) throws InterruptedException {
        return serve(out, ready, new CountDownLatch(1)::await);
    }

    /** As {@link #serve(PrintWriter, String)}, but returns when the service has ended in good order. */
    static <E extends Exception> int serve(PrintWriter out, String ready, End<E> end) throws InterruptedException, E {
        out.println("READY " + ready);
        out.flush();
        end.await();
        return ExitCode.DONE.number();
    }
}
