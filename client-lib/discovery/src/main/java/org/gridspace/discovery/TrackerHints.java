package org.gridspace.discovery;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.keys.SocketOwners;

/**
 * Extracts tracker addresses from the registrations of members, and decides whether a tracker that is known only from
 * another member may be contacted. Stateless.
 */
final class TrackerHints {
    /** The name of the attribute that lists the trackers a member was configured with, separated by commas. */
    static final String TRACKERS = "trackers";

    private static final int MAX_TRACKERS = 16;

    private TrackerHints() {}

    /** Returns the addresses of the trackers that are themselves listed as members, except those with the given IDs. */
    static Set<TrackerAddress> listed(List<FoundMember> members, Set<UUID> known) {
        return trackers(members.stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.TRACKER) && !known.contains(info.id()))
                .map(MemberInfo::address));
    }

    /** Returns the addresses of the trackers that the members were configured with. */
    static Set<TrackerAddress> named(List<FoundMember> members) {
        return trackers(members.stream()
                .flatMap(member -> Arrays.stream(
                        member.info().attributes().getOrDefault(TRACKERS, "").split(",", MAX_TRACKERS))));
    }

    private static Set<TrackerAddress> trackers(Stream<String> texts) {
        return texts.filter(text -> !text.isEmpty())
                .distinct()
                .flatMap(text -> tracker(text).stream())
                .limit(MAX_TRACKERS)
                .collect(Collectors.toSet());
    }

    /** Parses a tracker address. Returns an empty optional if the text is not a valid address. */
    static Optional<TrackerAddress> tracker(String text) {
        try {
            return Optional.of(TrackerAddress.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the IDs of the spaces by which unsecured grids are distinguished. The spaces of nodes are excluded,
     * because a node may belong to several grids.
     */
    static Set<UUID> spaces(List<FoundMember> members) {
        return members.stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.SPACE)
                        && !info.attributes().containsKey(NodeCard.ATTRIBUTE))
                .map(MemberInfo::id)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether another Unix user listens at an address, and a process without credentials must therefore not join
     * it unasked. Declaring the network insecure counts as asking.
     */
    static boolean isOfAnotherUser(String host, int port, GridNetwork network) {
        return !network.identity().isMember() && !network.insecureNetwork() && isOfAnotherUser(host, port);
    }

    /** Returns whether another Unix user listens at an address. */
    static boolean isOfAnotherUser(String host, int port) {
        return SocketOwners.ofListener(new InetSocketAddress(host, port))
                .filter(user -> !SocketOwners.isThisUser(user))
                .isPresent();
    }

    /** Returns whether the user has named a tracker or a member, and so has chosen the grid that it belongs to. */
    static boolean isChosen(GridNetwork network) {
        return !network.trackers().isEmpty() || !network.gossip().peers().isEmpty();
    }

    /** Returns whether two trackers that list the given spaces belong to different grids. */
    static boolean areDifferentGrids(Set<UUID> one, Set<UUID> other) {
        return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
    }

    /**
     * Returns whether this process may contact a host that the user did not specify. May block to resolve the name.
     * Without credentials, a non-loopback host is allowed only if the network is declared insecure. A loopback host is
     * allowed only if all trackers are local, because the address may otherwise refer to another machine.
     */
    static boolean mayCall(String host, GridNetwork network) {
        try {
            return network.identity().isMember()
                    || (InetAddress.getByName(host).isLoopbackAddress()
                            ? network.areTrackersHere()
                            : network.insecureNetwork());
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
