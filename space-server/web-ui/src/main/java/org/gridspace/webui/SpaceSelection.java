package org.gridspace.webui;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.admin.space.SpaceDirectory.Registration;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.server.host.KnownHosts;

/** Limits the number of idle spaces to which the console connects, because every node has a space. Stateless. */
final class SpaceSelection {
    /** The number of nodes without jobs whose spaces are polled nevertheless. */
    static final int MAX_IDLE_NODES = 16;

    private SpaceSelection() {}

    /** Returns the names of the spaces of nodes that say they hold no jobs, except for replicated ones and the first few others. */
    static Set<String> unwatched(List<FoundMember> members) {
        Set<String> idle = idle(members);
        registrations(members).stream().filter(Registration::isDeliberate).forEach(space -> idle.remove(space.name()));
        return Set.copyOf(idle.stream().sorted().skip(MAX_IDLE_NODES).toList());
    }

    /** Returns the names of the spaces of nodes that say they hold no jobs. */
    static Set<String> idle(List<FoundMember> members) {
        Set<String> idle = new HashSet<>();
        Set<String> watched = new HashSet<>();
        for (FoundMember member : MemberQuery.SPACES.select(members)) {
            (isIdleNode(member.info()) ? idle : watched).add(member.info().name());
        }
        idle.removeAll(watched);
        return idle;
    }

    /** Describes the spaces among the members. */
    static List<Registration> registrations(List<FoundMember> members) {
        return MemberQuery.SPACES.select(members).stream()
                .map(member -> new Registration(
                        member.info().name(),
                        member.info().id(),
                        !KnownHosts.isInMemory(List.of(member), member.info().id()),
                        MemberQuery.STANDALONE_SPACES.matches(member.info()) || KnownHosts.replicas(member.info()) > 1))
                .toList();
    }

    private static boolean isIdleNode(MemberInfo space) {
        return !MemberQuery.STANDALONE_SPACES.matches(space)
                && SpaceDemand.of(space).filter(SpaceDemand.NONE::equals).isPresent();
    }
}
