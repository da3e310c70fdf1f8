package org.gridspace.discovery;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.annotation.Internal;
import org.gridspace.keys.Member;
import org.gridspace.keys.ServiceIds;

/**
 * Restricts what a lender (a member whose role only allows it to run tasks) may announce to trackers and other members.
 * A lender may announce only a limited number of its own workers. Stateless.
 */
@Internal
public final class LenderRules {
    /** The maximum number of workers of one lender, so that a lender cannot crowd other members out of a listing. */
    public static final int MAX_WORKERS = 32;

    /** The attribute with the key and the name of a worker's owner. */
    private static final String OWNER = "whose";

    private LenderRules() {}

    /** Returns whether a description is that of a worker of the given lender, and is within the size limit. */
    public static boolean mayAnnounce(Member lender, FoundMember member) {
        return member.info().kind().equals(MemberInfo.WORKER)
                && ServiceIds.belongsTo(lender, member.info().id())
                && GossipMessage.isWithinSizeLimit(member);
    }

    /**
     * Returns the description of a lender's worker as other members may believe it: with the owner that the lender's
     * certificate names, and without a list of trackers.
     */
    public static FoundMember verified(Member lender, FoundMember worker) {
        FoundMember rest = withoutTrackers(worker);
        MemberInfo info = rest.info();
        var attributes = new HashMap<>(info.attributes());
        attributes.put(OWNER, lender.owner() + " " + lender.owner());
        return new FoundMember(
                new MemberInfo(info.kind(), info.name(), info.id(), info.address(), attributes), rest.since());
    }

    /** Removes the list of trackers from the description of a lender's worker, because other members would use it. */
    public static FoundMember withoutTrackers(FoundMember worker) {
        MemberInfo info = worker.info();
        var attributes = new HashMap<>(info.attributes());
        attributes.remove(TrackerHints.TRACKERS);
        return new FoundMember(
                new MemberInfo(info.kind(), info.name(), info.id(), info.address(), attributes), worker.since());
    }

    /**
     * Returns the part of a lender's gossip message that the receiver accepts.
     *
     * @param known the members that the receiver already knows
     */
    static List<MemberSighting> accepted(Member lender, List<MemberSighting> sightings, Stream<FoundMember> known) {
        Set<UUID> workers = new HashSet<>();
        known.map(member -> member.info().id())
                .filter(id -> ServiceIds.belongsTo(lender, id))
                .forEach(workers::add);
        List<MemberSighting> accepted = new ArrayList<>();
        for (MemberSighting sighting : sightings) {
            UUID id = sighting.member().info().id();
            if (mayAnnounce(lender, sighting.member()) && (workers.size() < MAX_WORKERS || workers.contains(id))) {
                workers.add(id);
                accepted.add(new MemberSighting(
                        verified(lender, sighting.member()), sighting.ageMillis(), sighting.isOwn()));
            }
        }
        return accepted;
    }
}
