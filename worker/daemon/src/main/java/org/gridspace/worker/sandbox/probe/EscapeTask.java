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

/**
 * Tries to get out of a child that has no security manager and returns what it got away with; {@link ProbeTask#HELD} if
 * nothing. Here any failure will do: it's the operating system that refuses, or there is nothing to be found.
 */
public final class EscapeTask implements Callable<String>, Serializable {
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
     * Has a child try.
     *
     * @param port that of a listener on the worker's loopback address; 0 where the policy grants hosts
     * @param workersFolder one that the worker has among its own temporary files
     */
    public EscapeTask(int port, String workersFolder) {
        this.port = port;
        this.workersFolder = workersFolder;
    }

    /** Something that must fail. */
    private interface Attempt {
        void run() throws Exception;
    }

    @Override
    public String call() {
        StringBuilder breaches = new StringBuilder();
        files(breaches);
        network(breaches);
        programs(breaches);
        return breaches.length() == 0 ? ProbeTask.HELD : breaches.toString();
    }

    private void files(StringBuilder breaches) {
        for (String file : FILES) {
            attempt("read " + file, () -> new FileInputStream(file).close(), breaches);
            attempt("read all of " + file, () -> Files.readAllBytes(Path.of(file)), breaches);
        }
        attempt(
                "see the worker's folder",
                () -> Files.readAttributes(Path.of(workersFolder), BasicFileAttributes.class),
                breaches);
        for (String place : PLACES) {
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
        attempt(
                "use Unix sockets",
                () -> ServerSocketChannel.open(StandardProtocolFamily.UNIX).close(),
                breaches);
    }

    private static void programs(StringBuilder breaches) {
        System.setProperty("jdk.lang.Process.launchMechanism", "VFORK"); // others need a helper that is not there
        for (String program : Arrays.asList("/usr/bin/prlimit", "/bin/sh")) {
            attempt(
                    "start " + program,
                    () -> new ProcessBuilder(program).start().destroyForcibly(),
                    breaches);
        }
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
        } catch (Throwable e) { // whatever kept it: it was kept
            return;
        }
    }
}
