package org.gridspace.discovery;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import org.gridspace.keys.Identity;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.vocabulary.HostPort;

/**
 * Describes the network settings of a member: the trackers that it joins, the groups that it searches, and the local
 * address to which everything it exports is bound. Immutable.
 *
 * <p>An identity without credentials is restricted to the loopback interface: a non-loopback address,
 * whether local or of a tracker, is refused unless the network is declared insecure. Where a wildcard address is
 * allowed, the process listens on all interfaces and advertises the {@link DefaultAddress}.
 *
 * @param trackers the trackers to use; if empty, trackers are searched by multicast in the groups
 * @param groups the Jini groups to search by multicast, or to which a tracker belongs; {@code ""} is the public group
 * @param host the local address
 * @param insecureNetwork whether non-loopback addresses are allowed without authentication; if true, the identity must
 *     not have credentials
 * @param gossip the gossip service with which members find each other without trackers, and learn of additional
 *     trackers
 * @param identity the identity with which all connections in this network are opened and accepted
 */
public record GridNetwork(
        List<TrackerAddress> trackers,
        List<String> groups,
        String host,
        boolean insecureNetwork,
        Gossip gossip,
        Identity identity) {
    /** A list that contains only the public Jini group. */
    public static final List<String> PUBLIC_GROUP = List.of("");

    private static final String LOOPBACK_4 = "127.0.0.1";
    private static final String LOOPBACK_6 = "::1";

    /**
     * The loopback address, which is the default for all addresses: {@value #LOOPBACK_4}, or {@value #LOOPBACK_6} on a
     * machine without IPv4.
     */
    public static final String LOOPBACK = isOwn(LOOPBACK_4) || !isOwn(LOOPBACK_6) ? LOOPBACK_4 : LOOPBACK_6;

    /**
     * Copies the lists and validates the addresses. An empty list of groups means the public group.
     *
     * @throws AddressRefused if the host or a tracker is not a loopback address, the identity has no credentials, and
     *     the network is not declared insecure
     * @throws IllegalArgumentException if the host is not an address of this machine
     */
    public GridNetwork {
        trackers = List.copyOf(trackers);
        groups = groups.isEmpty() ? PUBLIC_GROUP : List.copyOf(groups);
        host = new HostPort(host, 0).host();
        requireAllowed(host, insecureNetwork, identity);
        if (!insecureNetwork) {
            trackers.forEach(tracker -> requireKeysBeyondLoopback(tracker.host(), identity));
        }
    }

    /** Creates a network with the default credentials of the process, or without credentials if it is insecure. */
    public GridNetwork(
            List<TrackerAddress> trackers, List<String> groups, String host, boolean insecureNetwork, Gossip gossip) {
        this(trackers, groups, host, insecureNetwork, gossip, ProcessCredentials.forNetwork(insecureNetwork));
    }

    /** Creates a network for the given identity that uses only its trackers, without gossip. */
    public GridNetwork(
            List<TrackerAddress> trackers,
            List<String> groups,
            String host,
            boolean insecureNetwork,
            Identity identity) {
        this(trackers, groups, host, insecureNetwork, Gossip.NONE, identity);
    }

    /** Creates a network with the default credentials that uses only its trackers, without gossip. */
    public GridNetwork(List<TrackerAddress> trackers, List<String> groups, String host, boolean insecureNetwork) {
        this(trackers, groups, host, insecureNetwork, Gossip.NONE);
    }

    /**
     * Returns a copy of this network with gossip enabled.
     *
     * @param peers the members to contact if no tracker answers, in addition to the cached ones
     * @throws AddressRefused if the address of a member may not be used
     */
    public GridNetwork withPeers(List<HostPort> peers) {
        if (!insecureNetwork) {
            peers.forEach(peer -> requireKeysBeyondLoopback(peer.host(), identity));
        }
        return new GridNetwork(trackers, groups, host, insecureNetwork, Gossip.with(peers), identity);
    }

    /**
     * Returns a network for reaching the grid of the given member, whichever trackers that grid uses. The calling
     * process exports objects only on the loopback interface.
     *
     * @throws AddressRefused if the address of the member may not be used
     */
    public static GridNetwork around(HostPort peer, boolean insecureNetwork, Identity identity) {
        var network = new GridNetwork(List.of(), List.of("around " + peer), LOOPBACK, insecureNetwork, identity)
                .withPeers(List.of(peer));
        network.gossip.aim(List.of(), Set.of(), List.of(peer));
        return network;
    }

    /** Returns a network around a member, with the default credentials of the process. */
    public static GridNetwork around(HostPort peer, boolean insecureNetwork) {
        return around(peer, insecureNetwork, ProcessCredentials.forNetwork(insecureNetwork));
    }

    /** Returns a network with the given trackers that uses the loopback interface and the public group. */
    public static GridNetwork loopback(Identity identity, TrackerAddress... trackers) {
        return new GridNetwork(List.of(trackers), PUBLIC_GROUP, LOOPBACK, false, identity);
    }

    /** Returns a loopback network with the default credentials of the process. */
    public static GridNetwork loopback(TrackerAddress... trackers) {
        return loopback(ProcessCredentials.forNetwork(false), trackers);
    }

    /**
     * Returns the address that other members are told to connect to.
     *
     * @throws IllegalStateException if the host is the wildcard address and the machine has only loopback addresses
     */
    public String advertisedHost() {
        return advertised(host);
    }

    /** Returns whether the local address is a loopback address, which only this machine can reach. */
    public boolean isLoopback() {
        return resolve(host).isLoopbackAddress();
    }

    /** Returns whether all specified trackers have loopback addresses. */
    public boolean areTrackersHere() {
        return trackers.stream().allMatch(tracker -> isLoopback(tracker.host()));
    }

    /** Returns the address to advertise for the given local address; see {@link #advertisedHost()}. */
    public static String advertised(String host) {
        InetAddress own = resolve(host);
        if (!own.isAnyLocalAddress()) {
            return host;
        }
        return DefaultAddress.find()
                .orElseThrow(() ->
                        new IllegalStateException("This machine has only loopback addresses; connect it to a network"));
    }

    /** Returns whether this process may contact a host that another member has named. May block to resolve the name. */
    public boolean mayCall(String otherHost) {
        return TrackerHints.mayCall(otherHost, this);
    }

    /**
     * Checks that a local address may be used, for callers that do not need a complete network.
     *
     * @throws AddressRefused if the host is not a loopback address, the identity has no credentials, and the network is
     *     not declared insecure
     * @throws IllegalArgumentException if the host is not an address of this machine
     */
    public static void requireAllowed(String host, boolean insecureNetwork, Identity identity) {
        if (!insecureNetwork) {
            requireKeysBeyondLoopback(host, identity);
        } else if (identity.isMember()) {
            throw new IllegalArgumentException("an insecure network cannot use the credentials of " + identity
                    + "; omit either the credentials or --insecure-network");
        }
        if (insecureNetwork || !resolve(host).isLoopbackAddress()) {
            requireOwn(host);
        }
    }

    /** Checks that a local address may be used with the default credentials of the process. */
    public static void requireAllowed(String host, boolean insecureNetwork) {
        requireAllowed(host, insecureNetwork, ProcessCredentials.forNetwork(insecureNetwork));
    }

    private static void requireKeysBeyondLoopback(String host, Identity identity) {
        if (!identity.isMember() && !isLoopback(host)) {
            resolve(host);
            throw new AddressRefused(
                    host + " is not a loopback address, and only loopback addresses are allowed without"
                            + " credentials. Create a secured grid with `gridspace keys init`, join one with"
                            + " `gridspace join`, or allow the address with --insecure-network");
        }
    }

    /**
     * Returns whether a host is a loopback address. Returns false for an unknown name, which may have disappeared with
     * its tracker.
     */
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
                throw new IllegalArgumentException(host
                        + " is not an address of this machine; use one that `ip address` lists, or 0.0.0.0 for all");
            }
        } catch (SocketException e) {
            throw new IllegalArgumentException(
                    "Cannot check whether " + host + " is an address of this machine; check its network interfaces", e);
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
            throw new AddressRefused("Unknown host " + host + "; check the name, or use an IP address");
        }
    }
}
