package org.gridspace.worker.sandbox;

import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.gridspace.child.protocol.ChildSettings.Permit;
import org.gridspace.disk.Os;
import org.gridspace.policy.GrantedHost;
import org.gridspace.policy.PolicyProblem;
import org.gridspace.policy.SandboxProfile;
import org.jspecify.annotations.Nullable;

/**
 * What of the network the tasks of a sandbox get. Immutable.
 *
 * <p>With hosts granted, children are in the machine's network namespace, and the system call filter lets them connect by
 * TCP and nothing else. Which hosts and ports, the security manager alone decides, and it decides by address: names are
 * looked up once, here, as a child has no name service; it gets what was found as a file of hosts.
 *
 * <p>Without, children with bubblewrap around them have a network of their own that leads nowhere. Where the policy allows everything
 * inside, they may speak with themselves there, as programs do that start a server for their own use.
 *
 * @param reach what the system call filter lets through
 * @param permits what the security manager grants for it
 * @param hostsFile what names mean inside, readable for everyone
 * @param addresses6 a file that stands for the kernel's list of IPv6 addresses, without which a JVM believes there is no
 *     IPv6; null where no granted host has such an address
 */
record TaskNetwork(
        Reach reach,
        List<Permit> permits,
        Path hostsFile,
        @Nullable Path addresses6) {
    /** How far sockets lead. */
    enum Reach {
        /** There are none. */
        NOWHERE,
        /** Around within the child. */
        INSIDE,
        /** To hosts, by TCP. */
        HOSTS
    }

    /** Where names are, on every system. */
    private static final String NAMES = "/etc/hosts";

    /** What a child calls its machine. */
    static final String OWN_NAME = "sandbox";

    private static final String OWN_NAMES = "127.0.0.1 localhost " + OWN_NAME + "\n";

    private static final String SOCKET = "java.net.SocketPermission";
    private static final String LOOPBACK_6 = "00000000000000000000000000000001 01 80 10 80       lo\n";

    TaskNetwork {
        permits = List.copyOf(permits);
    }

    /**
     * Looks up what a policy grants.
     *
     * @param folder for the files
     * @throws PolicyProblem if a host is unknown here
     */
    static TaskNetwork of(SandboxProfile profile, Path folder) throws PolicyProblem, IOException {
        List<Permit> permits = new ArrayList<>();
        StringBuilder names = new StringBuilder(OWN_NAMES);
        boolean any6 = false;
        for (GrantedHost host : profile.hosts()) {
            for (InetAddress address : addresses(profile, host)) {
                String numeric = address.getHostAddress();
                any6 |= address instanceof Inet6Address;
                permits.add(new Permit(SOCKET, host.at(numeric), "connect,resolve"));
                if (!host.isAddress()) {
                    names.append(numeric).append(' ').append(host.host()).append('\n');
                    permits.add(new Permit(SOCKET, host.host(), "resolve"));
                }
            }
        }
        Path hosts = readable(Files.writeString(folder.resolve("hosts"), names));
        if (profile.hosts().isEmpty()) {
            return new TaskNetwork(profile.everythingInside() ? Reach.INSIDE : Reach.NOWHERE, permits, hosts, null);
        }
        for (String file : List.of(hosts.toString(), NAMES)) {
            permits.add(new Permit("java.io.FilePermission", file, "read")); // the JDK reads it with a task's rights
        }
        Path six = any6 ? readable(Files.writeString(folder.resolve("if_inet6"), LOOPBACK_6)) : null;
        return new TaskNetwork(Reach.HOSTS, permits, hosts, six);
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
                    "'" + host.host() + "' has no address here: hosts are looked up when a worker starts, as its tasks "
                            + "have no name service");
        }
        return addresses;
    }

    /** Whether it leads to other machines. */
    boolean granted() {
        return reach == Reach.HOSTS;
    }

    /** What bubblewrap is told. */
    List<String> namespaceOptions() {
        List<String> options = new ArrayList<>(List.of("--ro-bind", hostsFile.toString(), NAMES));
        if (granted()) {
            options.add("--share-net");
        }
        if (addresses6 != null) {
            options.addAll(List.of("--ro-bind", addresses6.toString(), "/proc/net/if_inet6"));
        }
        return options;
    }

    /** What the JVM is told. */
    List<String> jvmOptions(SandboxLevel level) {
        return granted() ? List.of("-Djdk.net.hosts.file=" + (level.isolated() ? NAMES : hostsFile)) : List.of();
    }
}
