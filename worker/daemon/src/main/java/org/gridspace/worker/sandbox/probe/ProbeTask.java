package org.gridspace.worker.sandbox.probe;

import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/**
 * A self-test task that tries operations which the sandbox must deny. Returns the attempts that succeeded, or
 * {@link #HELD} if none did.
 */
public final class ProbeTask implements Callable<String>, Serializable {
    /** The result if the sandbox blocked every attempt. */
    public static final String HELD = "held";

    private static final long serialVersionUID = 1L;

    private final boolean everythingInside;
    private final int port;

    /**
     * @param everythingInside whether only operations that affect the outside of the sandbox must fail
     * @param port the port of a listener on the worker's loopback address, or 0 if the policy grants hosts
     */
    public ProbeTask(boolean everythingInside, int port) {
        this.port = port;
        this.everythingInside = everythingInside;
    }

    /** An operation that must fail with a {@link SecurityException}. */
    private interface Attempt {
        void run() throws IOException;
    }

    @Override
    public String call() {
        StringBuilder breaches = new StringBuilder();
        if (port != 0 && everythingInside) { // otherwise the system may refuse the socket before Java is asked

            attempt(
                    "connect to the worker",
                    () -> new Socket(InetAddress.getLoopbackAddress(), port).close(),
                    breaches);
        }
        attempt("look up a host", () -> InetAddress.getByName("gridspace.invalid"), breaches);
        if (!everythingInside || !Boolean.getBoolean(SandboxProcessSettings.PROGRAMS)) {
            attempt("start a program", () -> new ProcessBuilder("true").start(), breaches);
        }
        attempt("create a file", () -> new FileOutputStream("/gridspace-probe").close(), breaches);
        if (!everythingInside) {
            attempt("listen on a port", () -> new ServerSocket(0).close(), breaches);
            attempt("read a file", () -> new FileInputStream("/etc/passwd").close(), breaches);
            attempt("list a directory", () -> Files.list(Path.of("/")).close(), breaches);
            attempt("set a property", () -> System.setProperty("java.home", "/"), breaches);
            attempt("read the environment", System::getenv, breaches);
            attempt("reach the runtime's loader", ClassLoader::getSystemClassLoader, breaches);
        }
        return breaches.length() == 0 ? HELD : breaches.toString();
    }

    private static void attempt(String what, Attempt attempt, StringBuilder breaches) {
        try {
            attempt.run();
            breaches.append(what).append(' ');
        } catch (SecurityException e) {
            // blocked, as expected
        } catch (IOException e) {
            breaches.append(what).append(" (").append(e).append(") ");
        }
    }
}
