package org.gridspace.server.host;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.StoredSpaces;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.vocabulary.HostPort;

/**
 * The replica hosts that are registered with the trackers. Immutable.
 *
 * @param names the name of each host, which is the name of the space that the host created
 */
public record KnownHosts(Map<HostPeer, String> names) {
    /** The name of the attribute that holds the address at which clients reach a host's replicas. */
    static final String CLIENTS = "clients";

    /** The name of the attribute that holds the number of replicas of a space that has several. */
    static final String REPLICAS = "replicas";

    /** The name of the attribute of a space on disk whose host takes no part in replication. */
    static final String ALONE = "alone";

    /** Selects all replica hosts. */
    static final MemberQuery QUERY = MemberQuery.ofKind(MemberInfo.HOST);

    /** Looks up the hosts with the given IDs. */
    static List<HostPeer> withIds(GridDiscovery discovery, Collection<String> ids) {
        return among(discovery.members(QUERY.withIdTexts(ids))).all();
    }

    /** Selects the replica hosts from the members of a grid. */
    public static KnownHosts among(List<FoundMember> members) {
        Map<HostPeer, String> names = new LinkedHashMap<>();
        for (FoundMember found : members) {
            MemberInfo info = found.info();
            String clients = info.attributes().get(CLIENTS);
            if (info.kind().equals(MemberInfo.HOST) && clients != null && areValidAddresses(info.address(), clients)) {
                names.put(new HostPeer(info.id().toString(), info.address(), clients), info.name());
            }
        }
        return new KnownHosts(names);
    }

    /** Returns whether a space is stored only in memory, in which case its host is not a replica host. */
    public static boolean isInMemory(List<FoundMember> members, UUID space) {
        return members.stream()
                .map(FoundMember::info)
                .anyMatch(info -> info.id().equals(space) && !StoredSpaces.isStored(info));
    }

    /** Returns whether the host of a space runs without {@code --data}, and so takes no part in replication. */
    public static boolean isAlone(List<FoundMember> members, UUID space) {
        return isInMemory(members, space)
                || members.stream()
                        .map(FoundMember::info)
                        .anyMatch(info ->
                                info.id().equals(space) && info.attributes().containsKey(ALONE));
    }

    /** Returns how many replicas a space has according to its registration. */
    public static int replicas(MemberInfo space) {
        return count(space, REPLICAS);
    }

    /** Returns how many replicas a space lacks according to its registration, compared with the requested number. */
    public static int missingReplicas(MemberInfo space) {
        return Math.max(0, count(space, ReplicaReconciler.WANTED) - replicas(space));
    }

    private static int count(MemberInfo space, String attribute) {
        String text = space.attributes().getOrDefault(attribute, "");
        return text.matches("[1-9]\\d?") ? Integer.parseInt(text) : 1;
    }

    /** Validates two addresses, because members can advertise arbitrary text. */
    private static boolean areValidAddresses(String address, String clients) {
        try {
            HostPort.parse(address);
            HostPort.parse(clients);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns all hosts. */
    public List<HostPeer> all() {
        return List.copyOf(names.keySet());
    }

    /** Returns the host that serves clients at the given {@code HOST:PORT}. */
    public Optional<HostPeer> servingAt(String clients) {
        return names.keySet().stream()
                .filter(host -> host.clients().equals(clients))
                .findFirst();
    }

    /** Returns the name of a host, or an empty string if no tracker knows it. */
    public String name(HostPeer host) {
        return names.entrySet().stream()
                .filter(known -> known.getKey().id().equals(host.id()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }
}
