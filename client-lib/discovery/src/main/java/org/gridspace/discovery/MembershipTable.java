package org.gridspace.discovery;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.gridspace.keys.Member;

/**
 * Records the grid members that this process knows from trackers and gossip. Only a member itself or a tracker resets
 * the age of a record. A record that is passed between other members keeps aging, so a dead member expires everywhere
 * at the same time. Times are milliseconds of any monotonic clock. Thread-safe.
 */
final class MembershipTable {
    private final Map<UUID, FoundMember> own = new HashMap<>();
    private final Map<UUID, Known> others = new HashMap<>();

    /**
     * The record of one member.
     *
     * @param isFirstHand whether the record came directly from the member's process
     */
    private record Known(FoundMember member, long seenMillis, boolean isFirstHand) {}

    /** Adds or updates a member that runs in this process. */
    synchronized void add(FoundMember member) {
        own.put(member.info().id(), member);
    }

    /** Removes a member that has left. */
    synchronized void remove(UUID id) {
        own.remove(id);
        others.remove(id);
    }

    /**
     * Replaces the records with the members that the trackers list. Keeps the members that contacted this process
     * directly because they cannot reach a tracker.
     */
    synchronized void replaceListed(List<FoundMember> members, long nowMillis) {
        others.values().removeIf(known -> !known.isFirstHand);
        members.forEach(member -> keep(new Known(member, nowMillis, false)));
    }

    /** Like {@link #merge(List, long)}, but accepts from a lender only the lender's own workers. */
    synchronized boolean merge(GossipServer.Message message, long nowMillis) {
        removeExpired(nowMillis);
        Member sender = message.sender();
        if (sender == null || !sender.isLender()) {
            return merge(message.sightings(), nowMillis);
        }
        Stream<FoundMember> known = others.values().stream().map(Known::member);
        return merge(LenderRules.accepted(sender, message.sightings(), known), nowMillis);
    }

    /** Merges the sightings from another process. Returns whether a member is new or has changed its address. */
    synchronized boolean merge(List<MemberSighting> sightings, long nowMillis) {
        removeExpired(nowMillis);
        boolean isNews = false;
        for (MemberSighting sighting : sightings) {
            MemberInfo info = sighting.member().info();
            var reported = new Known(sighting.member(), nowMillis - sighting.ageMillis(), sighting.isOwn());
            Known before = others.get(info.id());
            if (sighting.ageMillis() < GridMember.LEASE_MILLIS
                    && !own.containsKey(info.id())
                    && (before == null || reported.seenMillis >= before.seenMillis)) {
                keep(reported);
                isNews |= before == null || !before.member.info().address().equals(info.address());
            }
        }
        return isNews;
    }

    private void keep(Known known) {
        UUID id = known.member.info().id();
        if (others.size() < MemberSighting.MAX_MEMBERS || others.containsKey(id)) {
            others.put(id, known);
        }
    }

    private void removeExpired(long nowMillis) {
        others.values().removeIf(known -> nowMillis - known.seenMillis >= GridMember.LEASE_MILLIS);
    }

    /** Returns all current members, the most recently seen first. */
    synchronized List<MemberSighting> sightings(long nowMillis) {
        removeExpired(nowMillis);
        return Stream.concat(
                        own.values().stream().map(member -> new MemberSighting(member, 0, true)),
                        others.values().stream()
                                .filter(known ->
                                        !own.containsKey(known.member.info().id()))
                                .map(known ->
                                        new MemberSighting(known.member, (int) (nowMillis - known.seenMillis), false))
                                .sorted(Comparator.comparingInt(MemberSighting::ageMillis)))
                .toList();
    }

    /** Returns the members that no tracker lists but that contacted this process directly. */
    synchronized List<FoundMember> firstHand(long nowMillis) {
        removeExpired(nowMillis);
        return others.values().stream()
                .filter(Known::isFirstHand)
                .map(Known::member)
                .toList();
    }
}
