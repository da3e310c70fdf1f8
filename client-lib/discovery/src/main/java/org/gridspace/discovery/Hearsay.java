package org.gridspace.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.keys.Keys;

/** What members say of trackers, and which addresses from such a source may be called. No state. */
final class Hearsay {
    /** The attribute with the trackers that a member was given, with commas between them. */
    static final String TRACKERS = "trackers";

    private static final int MOST = 16;

    private Hearsay() {}

    /** The trackers that are listed themselves, but for those with these identities. */
    static Set<TrackerAddress> listed(List<FoundMember> members, Set<UUID> known) {
        return trackers(members.stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.TRACKER) && !known.contains(info.id()))
                .map(MemberInfo::address));
    }

    /** The trackers that members were given. */
    static Set<TrackerAddress> named(List<FoundMember> members) {
        return trackers(members.stream()
                .flatMap(member -> Arrays.stream(
                        member.info().attributes().getOrDefault(TRACKERS, "").split(",", MOST))));
    }

    private static Set<TrackerAddress> trackers(Stream<String> texts) {
        return texts.filter(text -> !text.isEmpty())
                .distinct()
                .flatMap(text -> tracker(text).stream())
                .limit(MOST)
                .collect(Collectors.toSet());
    }

    /** Empty if that's no address. */
    static Optional<TrackerAddress> tracker(String text) {
        try {
            return Optional.of(TrackerAddress.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The spaces by which grids without keys are told apart: not those of nodes, which may be in several. */
    static Set<UUID> spaces(List<FoundMember> members) {
        return members.stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.SPACE)
                        && !info.attributes().containsKey(NodeCard.ATTRIBUTE))
                .map(MemberInfo::id)
                .collect(Collectors.toSet());
    }

    /** Whether trackers that list these spaces are of different grids. */
    static boolean areApart(Set<UUID> one, Set<UUID> other) {
        return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
    }

    /**
     * Whether a host may be called that nobody here has named; may have to look its name up. Without keys a process stays on loopback unless its network is
     * insecure, and then another machine's loopback address isn't this one's.
     */
    static boolean mayCall(String host, GridNetwork network) {
        try {
            return Keys.ofProcess() != null
                    || (InetAddress.getByName(host).isLoopbackAddress()
                            ? network.areTrackersHere()
                            : network.insecureNetwork());
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
