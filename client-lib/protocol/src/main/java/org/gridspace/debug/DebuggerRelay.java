package org.gridspace.debug;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Identity;
import org.gridspace.keys.SocketOwners;
import org.gridspace.keys.Sockets;
import org.jspecify.annotations.Nullable;

/**
 * Listens for debuggers on behalf of one JVM, and admits only the Unix user of this process. A JVM that listens itself
 * lets every user of the machine run code in it, so the JVM connects to this relay instead. Thread-safe.
 */
public final class DebuggerRelay implements AutoCloseable {
    private final ServerSocket forDebuggers;
    private final ServerSocket forJvm;
    private final String option;
    private volatile @Nullable Runnable stopAccepting;

    private DebuggerRelay(Map<String, String> settings) throws IOException {
        forDebuggers = bind(settings.getOrDefault("address", "0"));
        try {
            forJvm = bind("0");
        } catch (IOException e) {
            forDebuggers.close();
            throw e;
        }
        settings.put("server", "n");
        settings.put("address", "127.0.0.1:" + forJvm.getLocalPort());
        settings.remove("allow");
        option = settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining(",", "-agentlib:jdwp=", ""));
    }

    /**
     * Opens the port that a JVM's debugger option names, or returns null if the option makes the JVM open no port.
     *
     * @param option an option that starts with {@code -agentlib:jdwp=} or {@code -Xrunjdwp:}
     * @param jvmUser the user ID that the JVM may have if this process is root's, or null
     */
    public static @Nullable DebuggerRelay open(String option, @Nullable String jvmUser) throws IOException {
        Map<String, String> settings = new LinkedHashMap<>();
        for (String setting : option.replaceFirst("^.*?jdwp.?", "").split(",", -1)) {
            String[] halves = setting.split("=", 2);
            if (halves.length == 2) {
                settings.put(halves[0], halves[1]);
            }
        }
        if (!"y".equals(settings.get("server")) || "dt_shmem".equals(settings.get("transport"))) {
            return null;
        }
        var relay = new DebuggerRelay(settings);
        DaemonThreads.start(
                "gridspace-debugged", () -> relay.run(SocketOwners.isThisUser(SocketOwners.ROOT) ? jvmUser : null));
        return relay;
    }

    /** Binds an address of the form {@code [host:]port}, in which the host {@code *} stands for all addresses. */
    private static ServerSocket bind(String address) throws IOException {
        int colon = address.lastIndexOf(':');
        String host = colon <= 0 ? "127.0.0.1" : address.substring(0, colon);
        try {
            return new ServerSocket(
                    Integer.parseInt(address.substring(colon + 1)),
                    0,
                    host.equals("*") ? null : InetAddress.getByName(host));
        } catch (BindException | IllegalArgumentException e) {
            throw new IOException(
                    "cannot listen for a debugger on " + address + ": " + e.getMessage() + "; choose another port", e);
        }
    }

    /** Returns the option with which the JVM must be started instead of the given one. */
    public String option() {
        return option;
    }

    /** Returns the port to which debuggers attach. */
    public int port() {
        return forDebuggers.getLocalPort();
    }

    /** Returns the line that a listening JVM would print, and that IDEs recognize. */
    public String announcement() {
        return "Listening for transport dt_socket at address: " + port();
    }

    private void run(@Nullable String jvmUser) {
        Identity user = Identity.ANONYMOUS.asPrivate();
        try (Socket jvm = acceptJvm(user, jvmUser)) {
            var sessions = new DebuggerSessions(jvm);
            stopAccepting = Sockets.acceptAdmitted(
                    "gridspace-debugger-port",
                    forDebuggers,
                    user,
                    debugger -> DaemonThreads.start("gridspace-debugger", () -> sessions.serve(debugger)));
            sessions.readJvm();
        } catch (IOException e) {
            System.getLogger(DebuggerRelay.class.getName()).log(Level.DEBUG, "The debugged process has ended", e);
        } finally {
            close();
        }
    }

    private Socket acceptJvm(Identity user, @Nullable String jvmUser) throws IOException {
        try (forJvm) {
            while (true) {
                Socket peer = forJvm.accept();
                var local = peer.getLocalSocketAddress();
                var remote = peer.getRemoteSocketAddress();
                if (!user.excludes(local, remote)
                        || SocketOwners.ofClient(local, remote)
                                .filter(owner -> owner.equals(jvmUser))
                                .isPresent()) {
                    return peer;
                }
                Sockets.closeQuietly(peer);
            }
        }
    }

    /** Frees the ports. An attached debugger stays connected until the JVM ends. */
    @Override
    public void close() {
        Sockets.closeQuietly(forJvm);
        Sockets.closeQuietly(forDebuggers);
        Runnable stop = stopAccepting;
        if (stop != null) {
            stop.run();
        }
    }
}
