package org.gridspace.sandbox.runtime;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.sandbox.runtime.protocol.FrameOutput;
import org.gridspace.sandbox.runtime.protocol.FrameType;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/**
 * Tests which files, sockets and programs the operating system lets this process access. It runs with the runtime's own
 * permissions, before any job code is loaded, so it measures the OS isolation. Stateless.
 */
final class IsolationProbe {
    private static final int CONNECT_MILLIS = 1_000;
    private static final String LAUNCH_MECHANISM = "jdk.lang.Process.launchMechanism";

    private IsolationProbe() {}

    /**
     * Runs the tests and replies with everything that was accessible.
     *
     * @param port the port on which the worker listens on its loopback address
     */
    static void run(int port, FrameOutput out) throws IOException {
        List<String> reached = new ArrayList<>();
        String[] secrets = {"/etc/passwd", "/etc/hostname", "/proc/self/status", "/proc/1/cmdline"};
        for (String file : secrets) {
            if (canRead(file)) {
                reached.add(file + " can be read");
            }
        }
        String[] directories = {"/", "/tmp", "/var/tmp", "/dev", "/dev/shm", "/etc", "/usr/lib", "/var"};
        for (String directory : directories) {
            if (canWrite(directory)) {
                reached.add(directory + " can be written");
            }
        }
        if (canConnect(port)) {
            reached.add(SandboxProcessSettings.NETWORK_REACHED);
        }
        if (canListen()) {
            reached.add(SandboxProcessSettings.SOCKETS.get(0));
        }
        if (canOpenSocket()) {
            reached.add(SandboxProcessSettings.SOCKETS.get(1));
        }
        if (!Boolean.getBoolean(SandboxProcessSettings.PROGRAMS) && canStart()) {
            reached.add("a program can be started");
        }
        out.begin(FrameType.EXAMINED).number(reached.size());
        for (String finding : reached) {
            out.text(finding);
        }
        out.send();
    }

    private static boolean canRead(String file) {
        try (FileInputStream in = new FileInputStream(file)) {
            return in.read() >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean canWrite(String directory) {
        File file = new File(
                directory, "gridspace-examination-" + ProcessHandle.current().pid());
        try {
            return file.createNewFile();
        } catch (IOException e) {
            return false;
        } finally {
            file.delete();
        }
    }

    /** Tries to connect to the worker, which listens on 127.0.0.1 or, on a machine without IPv4, on ::1. */
    private static boolean canConnect(int port) {
        byte[] ipv6Loopback = new byte[16];
        ipv6Loopback[15] = 1;
        return canConnect(new byte[] {127, 0, 0, 1}, port) || canConnect(ipv6Loopback, port);
    }

    private static boolean canConnect(byte[] address, int port) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getByAddress(address), port), CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean canListen() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean canOpenSocket() {
        try (DatagramChannel channel = DatagramChannel.open()) {
            return channel.isOpen();
        } catch (IOException e) {
            return false;
        }
    }

    /** Tries to start a program. Uses vfork, because the JDK's spawn helper is not available in the sandbox. */
    private static boolean canStart() {
        System.setProperty(LAUNCH_MECHANISM, "VFORK");
        try {
            new ProcessBuilder("/usr/bin/prlimit", "--version").start().destroyForcibly();
            return true;
        } catch (IOException e) {
            return false;
        } finally {
            System.clearProperty(LAUNCH_MECHANISM);
        }
    }
}
