package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.disk.Os;
import org.gridspace.policy.GrantedHost;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;
import org.jspecify.annotations.Nullable;

/**
 * Describes the network access that the tasks of a sandbox have. Immutable.
 *
 * <p>If the policy grants hosts, sandbox processes share the machine's network namespace, and the system call filter
 * allows only outgoing TCP connections. The process itself restricts the hosts and ports, and it does so by
 * address. Host names are resolved once, by this class, and passed on as a hosts file, because a sandbox process has no
 * name service.
 *
 * <p>Otherwise, processes under bubblewrap have a private network without any route to the outside. If the policy
 * allows everything inside, a process may connect to itself there, as programs do that start an internal server.
 *
 * @param reach the sockets that the system call filter allows
 * @param grants the granted addresses, each as {@code ADDRESS/FIRST_PORT/LAST_PORT}
 * @param hostsFile the world-readable hosts file for the sandbox
 * @param addresses6 a substitute for the kernel's list of IPv6 addresses, without which a JVM assumes that IPv6 is
 *     unavailable; null if no granted host has an IPv6 address
 */
record TaskNetwork(
        Reach reach,
        List<String> grants,
        Path hostsFile,
        @Nullable Path addresses6) {
    /** The destinations that sockets can reach. */
    enum Reach {
        /** Sockets are not allowed. */
        NOWHERE,
        /** Only the sandbox process itself. */
        INSIDE,
        /** Other hosts, over TCP. */
        HOSTS
    }

    /** The standard location of the hosts file. */
    private static final String HOSTS_FILE = "/etc/hosts";

    /** The host name inside the sandbox. */
    static final String HOSTNAME = "sandbox";

    private static final String LOCAL_HOSTS_LINE = "127.0.0.1 localhost " + HOSTNAME + "\n";

    private static final String LOOPBACK_6 = "00000000000000000000000000000001 01 80 10 80       lo\n";

    TaskNetwork {
        grants = List.copyOf(grants);
    }

    /**
     * Resolves the hosts that a policy grants.
     *
     * @param folder the directory for the generated files
     * @throws PolicyProblem if a host cannot be resolved
     */
    static TaskNetwork of(SandboxProfile profile, Path folder) throws PolicyProblem, IOException {
        List<String> grants = new ArrayList<>();
        StringBuilder names = new StringBuilder(LOCAL_HOSTS_LINE);
        boolean any6 = false;
        for (GrantedHost host : profile.hosts()) {
            for (InetAddress address : addresses(profile, host)) {
                String numeric = address.getHostAddress();
                any6 |= address instanceof Inet6Address;
                grants.add(numeric + "/" + host.firstPort() + "/" + host.lastPort());
                if (!host.isAddress()) {
                    names.append(numeric).append(' ').append(host.host()).append('\n');
                }
            }
        }
        Path hosts = readable(Files.writeString(folder.resolve("hosts"), names));
        if (profile.hosts().isEmpty()) {
            return new TaskNetwork(
                    profile.everythingInside() || DiagnosticOptions.hasDebugger() ? Reach.INSIDE : Reach.NOWHERE,
                    grants,
                    hosts,
                    null);
        }
        Path six = any6 ? readable(Files.writeString(folder.resolve("if_inet6"), LOOPBACK_6)) : null;
        return new TaskNetwork(DiagnosticOptions.hasDebugger() ? Reach.INSIDE : Reach.HOSTS, grants, hosts, six);
    }

    private static Path readable(Path file) throws IOException {
        return Os.setMode(file, "rw-r--r--");
    }

    private static List<InetAddress> addresses(SandboxProfile profile, GrantedHost host) throws PolicyProblem {
        List<InetAddress> addresses = new ArrayList<>();
        try {
            for (InetAddress address : InetAddress.getAllByName(host.host())) {
                boolean scoped = address instanceof Inet6Address six && six.getScopeId() != 0;
                if (!scoped && !address.isAnyLocalAddress() && !address.isMulticastAddress()) {
                    addresses.add(address);
                }
            }
        } catch (UnknownHostException e) {
            addresses.clear();
        }
        if (addresses.isEmpty()) {
            throw new PolicyProblem(
                    profile.source(),
                    host.at().line(),
                    host.at().column(),
                    "cannot resolve '" + host.host() + "': granted hosts are resolved when the worker starts,"
                            + " because tasks have no name service. Correct the name, or grant an IP address");
        }
        return addresses;
    }

    /** Returns whether tasks can reach other machines. A debugger needs the machine's network, with all kinds of sockets. */
    boolean granted() {
        return reach == Reach.HOSTS || DiagnosticOptions.hasDebugger();
    }

    /** Returns the network options for bubblewrap. */
    List<String> namespaceOptions() {
        List<String> options = new ArrayList<>(List.of("--ro-bind", hostsFile.toString(), HOSTS_FILE));
        if (granted()) {
            options.add("--share-net");
        }
        if (addresses6 != null) {
            options.addAll(List.of("--ro-bind", addresses6.toString(), "/proc/net/if_inet6"));
        }
        return options;
    }

    /** Returns the network options for the JVM. */
    List<String> jvmOptions(SandboxLevel level) {
        String names = "-Djdk.net.hosts.file=" + (level.isolated() ? HOSTS_FILE : hostsFile);
        if (reach == Reach.HOSTS && level.isolated()) {
            return List.of(names, "-D" + SandboxProcessSettings.HOSTS + "=" + String.join(",", grants));
        }
        return granted() ? List.of(names) : List.of();
    }
}
