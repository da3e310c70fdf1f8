package org.gridspace.discovery;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.gridspace.keys.Keys;
import org.gridspace.vocabulary.HostPort;

/**
 * Where a member stands: the trackers that it joins, the groups that it looks for, and the one address of its own that
 * everything it exports is bound to. Immutable.
 *
 * <p>In a process without {@link Keys}, everything stays on the loopback interface: an address that another machine could
 * reach, of this host or of a tracker, is refused unless the network is declared insecure. A wildcard address then means
 * that it listens on all and announces the first address that isn't loopback, of version 4 if there is one.
 *
 * @param trackers none: multicast in the groups
 * @param groups the Jini groups to search by multicast, and those that a tracker belongs to; {@code ""} is the public one
 * @param host the own address
 * @param insecureNetwork whether an address that others reach is allowed although nothing is authenticated; the process then does without its keys
 * @param gossip by which members stand in for trackers, and tell of further ones
 */
public record GridNetwork(
        List<TrackerAddress> trackers, List<String> groups, String host, boolean insecureNetwork, Gossip gossip) {
    /** The public group alone. */
    public static final List<String> PUBLIC_GROUP = List.of("");

    private static final String LOOPBACK_4 = "127.0.0.1";
    private static final String LOOPBACK_6 = "::1";

    /** Loopback, which is the default for everything: {@value #LOOPBACK_4}, and {@value #LOOPBACK_6} on a machine without IPv4. */
    public static final String LOOPBACK = isOwn(LOOPBACK_4) || !isOwn(LOOPBACK_6) ? LOOPBACK_4 : LOOPBACK_6;

    /**
     * Copies and checks.
     *
     * @throws AddressRefused if the host or a tracker isn't on the loopback interface and the network isn't declared
     *     insecure
     * @throws IllegalArgumentException if the own address isn't one of this machine
     */
    public GridNetwork {
        trackers = List.copyOf(trackers);
        groups = groups.isEmpty() ? PUBLIC_GROUP : List.copyOf(groups);
        host = new HostPort(host, 0).host();
        requireAllowed(host, insecureNetwork);
        if (!insecureNetwork) {
            trackers.forEach(tracker -> requireKeysBeyondLoopback(tracker.host()));
        }
    }

    /** One that keeps to its trackers. */
    public GridNetwork(List<TrackerAddress> trackers, List<String> groups, String host, boolean insecureNetwork) {
        this(trackers, groups, host, insecureNetwork, Gossip.NONE);
    }

    /**
     * The same with gossip.
     *
     * @param peers members to ask where no tracker answers, besides those that are remembered
     * @throws AddressRefused if one of them may not be used
     */
    public GridNetwork withPeers(List<HostPort> peers) {
        if (!insecureNetwork) {
            peers.forEach(peer -> requireKeysBeyondLoopback(peer.host()));
        }
        return new GridNetwork(trackers, groups, host, insecureNetwork, Gossip.with(peers));
    }

    /**
     * The grid of one member, whatever its trackers are, for a process that exports nothing beyond loopback.
     *
     * @throws AddressRefused if that member may not be used
     */
    public static GridNetwork around(HostPort peer, boolean insecureNetwork) {
        var network = new GridNetwork(List.of(), List.of("around " + peer), LOOPBACK, insecureNetwork)
                .withPeers(List.of(peer));
        network.gossip.aim(List.of(), Set.of(), List.of(peer));
        return network;
    }

    /** The loopback interface and the public group. */
    public static GridNetwork loopback(TrackerAddress... trackers) {
        return new GridNetwork(List.of(trackers), PUBLIC_GROUP, LOOPBACK, false);
    }

    /**
     * The address that others are told to connect to.
     *
     * @throws IllegalStateException if it's the wildcard and the machine has no other address
     */
    public String advertisedHost() {
        return advertised(host);
    }

    /** Whether only this machine reaches the own address. */
    public boolean isLoopback() {
        return resolve(host).isLoopbackAddress();
    }

    /** Whether all trackers that are named are on the loopback interface. */
    public boolean areTrackersHere() {
        return trackers.stream().allMatch(tracker -> isLoopback(tracker.host()));
    }

    /** What {@link #advertisedHost()} is for a given host. */
    public static String advertised(String host) {
        InetAddress own = resolve(host);
        if (!own.isAnyLocalAddress()) {
            return host;
        }
        try {
            return NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .filter(a -> !a.isLoopbackAddress() && !a.isLinkLocalAddress() && !a.isMulticastAddress())
                    .min(Comparator.comparing(a -> a instanceof Inet4Address ? 0 : 1))
                    .map(a -> a.getHostAddress().replaceFirst("%.*", ""))
                    .orElseThrow(() -> new IllegalStateException("This machine has no address but loopback"));
        } catch (SocketException e) {
            throw new IllegalStateException("This machine's addresses can't be listed", e);
        }
    }

    /**
     * The rule for an own address, for those that need no whole network.
     *
     * @throws AddressRefused if it's wider than loopback and the network isn't declared insecure
     */
    public static void requireAllowed(String host, boolean insecureNetwork) {
        if (insecureNetwork) {
            Keys.doWithout();
        } else {
            requireKeysBeyondLoopback(host);
        }
        if (insecureNetwork || !resolve(host).isLoopbackAddress()) {
            requireOwn(host);
        }
    }

    private static void requireKeysBeyondLoopback(String host) {
        if (!isLoopback(host) && Keys.ofProcess() == null) {
            resolve(host);
            throw new AddressRefused(
                    "Without keys only loopback addresses are used, and " + host
                            + " is none: --insecure-network allows it, `gridspace keys init` begins a grid with keys, `gridspace join` joins one");
        }
    }

    /** A name may be gone with its tracker. */
    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private static void requireOwn(String host) {
        InetAddress address = resolve(host);
        try {
            if (!address.isAnyLocalAddress() && NetworkInterface.getByInetAddress(address) == null) {
                throw new IllegalArgumentException(host + " is no address of this machine");
            }
        } catch (SocketException e) {
            throw new IllegalArgumentException(host + " can't be looked up among this machine's addresses", e);
        }
    }

    private static boolean isOwn(String address) {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.getByName(address)) != null;
        } catch (SocketException | UnknownHostException e) {
            return false;
        }
    }

    private static InetAddress resolve(String host) {
        try {
            return InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            throw new AddressRefused("Unknown host " + host);
        }
    }
}
