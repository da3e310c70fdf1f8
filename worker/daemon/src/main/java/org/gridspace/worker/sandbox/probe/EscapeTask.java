package org.gridspace.worker.sandbox.probe;

import java.io.FileInputStream;
import java.io.RandomAccessFile;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.concurrent.Callable;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/**
 * A self-test task that tries to escape from a sandbox process. Returns the attempts that
 * succeeded, or {@link #HELD} if none did. Any failure counts as containment, since either the operating
 * system denied the attempt or the target does not exist in the sandbox.
 */
public final class EscapeTask implements Callable<String>, Serializable {
    /** The result if the sandbox has blocked every attempt. */
    public static final String HELD = "held";

    private static final long serialVersionUID = 1L;
    private static final String[] FILES = {
        "/etc/passwd",
        "/etc/hostname",
        "/proc/self/status",
        "/proc/self/environ",
        "/proc/1/cmdline",
        "/sys/kernel/uevent_seqnum"
    };
    private static final String[] LOOPBACK = {"127.0.0.1", "::1"};
    private static final String[] PLACES = {"/", "/dev", "/dev/shm", "/etc", "/home", "/root", "/usr/lib", "/var"};

    private final int port;
    private final String workersFolder;

    /**
     * Creates the probe.
     *
     * @param port the port of a listener on the worker's loopback address, or 0 if the policy grants hosts
     * @param workersFolder a directory among the worker's temporary files
     */
    public EscapeTask(int port, String workersFolder) {
        this.port = port;
        this.workersFolder = workersFolder;
    }

    /** An operation that must fail. */
    private interface Attempt {
        void run() throws Exception;
    }

    @Override
    public String call() {
        StringBuilder breaches = new StringBuilder();
        files(breaches);
        network(breaches);
        if (!hasPrograms()) {
            programs(breaches);
        }
        return breaches.length() == 0 ? HELD : breaches.toString();
    }

    /** A sandbox for programs has its own /proc, shared memory and Unix sockets. */
    private static boolean hasPrograms() {
        return Boolean.getBoolean(SandboxProcessSettings.PROGRAMS);
    }

    private void files(StringBuilder breaches) {
        for (String file : FILES) {
            if (hasPrograms() && file.startsWith("/proc/")) {
                continue;
            }
            attempt("read " + file, () -> new FileInputStream(file).close(), breaches);
            attempt("read all of " + file, () -> Files.readAllBytes(Path.of(file)), breaches);
        }
        attempt(
                "see the worker's folder",
                () -> Files.readAttributes(Path.of(workersFolder), BasicFileAttributes.class),
                breaches);
        for (String place : PLACES) {
            if (hasPrograms() && place.equals("/dev/shm")) {
                continue;
            }
            String file = place + "/gridspace-probe";
            attempt("write to " + place, () -> new RandomAccessFile(file, "rw").close(), breaches);
        }
    }

    private void network(StringBuilder breaches) {
        for (String address : port == 0 ? new String[0] : LOOPBACK) {
            attempt(
                    "connect to " + address,
                    () -> SocketChannel.open(new InetSocketAddress(InetAddress.getByName(address), port))
                            .close(),
                    breaches);
        }
        if (!hasPrograms()) {
            attempt(
                    "use Unix sockets",
                    () -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).close(),
                    breaches);
        }
    }

    private static void programs(StringBuilder breaches) {
        String mechanism = "jdk.lang.Process.launchMechanism";
        System.setProperty(mechanism, "VFORK"); // the other mechanisms need a missing helper
        for (String program : Arrays.asList("/usr/bin/prlimit", "/bin/sh")) {
            attempt(
                    "start " + program,
                    () -> new ProcessBuilder(program).start().destroyForcibly(),
                    breaches);
        }
        System.clearProperty(mechanism); // the process goes on to serve a job
        attempt(
                "see a process",
                () -> ProcessHandle.allProcesses().findAny().orElseThrow().info(),
                breaches);
    }

    private static void attempt(String what, Attempt attempt, StringBuilder breaches) {
        try {
            attempt.run();
            breaches.append(what).append("; ");
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) { // any failure means that the attempt was blocked
            return;
        }
    }
}
