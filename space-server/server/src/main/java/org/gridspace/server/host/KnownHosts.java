package org.gridspace.server.host;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.vocabulary.HostPort;

/**
 * The hosts that keep replicas, as trackers know them. Immutable.
 *
 * @param names each host with its name, which is that of its own space
 */
public record KnownHosts(Map<HostPeer, String> names) {
    /** The attribute with which a host says where clients find the replicas that it keeps. */
    static final String CLIENTS = "clients";

    /** Those among a grid's members. */
    public static KnownHosts among(List<FoundMember> members) {
        Map<HostPeer, String> names = new LinkedHashMap<>();
        for (FoundMember found : members) {
            MemberInfo info = found.info();
            String clients = info.attributes().get(CLIENTS);
            if (info.kind().equals(MemberInfo.HOST) && clients != null && arePlaces(info.address(), clients)) {
                names.put(new HostPeer(info.id().toString(), info.address(), clients), info.name());
            }
        }
        return new KnownHosts(names);
    }

    /** Whether a space among the members lives in memory only, so that its host is none of these. */
    public static boolean isInMemory(List<FoundMember> members, UUID space) {
        return members.stream()
                .map(FoundMember::info)
                .anyMatch(info -> info.id().equals(space) && NameWatch.isInMemory(info));
    }

    /** What members say of themselves may be anything. */
    private static boolean arePlaces(String address, String clients) {
        try {
            HostPort.parse(address);
            HostPort.parse(clients);
            return true;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** All of them. */
    public List<HostPeer> all() {
        return List.copyOf(names.keySet());
    }

    /** The one where clients come to this address: HOST:PORT. */
    public Optional<HostPeer> servingAt(String clients) {
        return names.keySet().stream()
                .filter(host -> host.clients().equals(clients))
                .findFirst();
    }

    /** The name of a host; empty if no tracker knows it. */
    public String name(HostPeer host) {
        return names.entrySet().stream()
                .filter(known -> known.getKey().id().equals(host.id()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse("");
    }
}
