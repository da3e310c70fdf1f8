package org.gridspace.discovery;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Records the grid members that this process knows from trackers and gossip, and selects the records for each gossip
 * message. Only a member itself or a tracker resets the age of a record. A record that is passed between other members
 * keeps aging, so a dead member expires everywhere at the same time. Times are milliseconds of any monotonic clock.
 * Thread-safe.
 */
final class MembershipTable {
    /** The number of records in a message, apart from those that the receiver has asked for. */
    static final int SAMPLE_SIZE = 64;

    /** The part of a message that is reserved for spaces with demand and for recent changes. */
    private static final int MAX_PREFERRED = 24;

    /**
     * The lifetime of a record, per member of a large grid. A process receives about one message a second, and thus at
     * least 20 copies of each record within this time.
     */
    private static final long LIFETIME_MILLIS_PER_MEMBER = 500;

    /** The time for which a change is preferred, and the age up to which a rise of demand is passed on at once. */
    private static final long RECENT_MILLIS = 15_000;

    /** The age at which a record is no longer preferred, and a reported grid size no longer counts. */
    private static final long STALE_MILLIS = 60_000;

    private final Map<UUID, FoundMember> own = new HashMap<>();
    private final Map<UUID, Known> others = new HashMap<>();
    private final Random random;
    private int reportedSize;
    private long reportedMillis;

    /** The kinds of news in a message, in ascending order of urgency. */
    enum News {
        NONE,
        /** A member is new or has moved, or the description of a space has changed. */
        CHANGE,
        /** A space needs more workers than before. */
        DEMAND
    }

    /** The order in which records are chosen for a message. */
    private enum Rank {
        /** A space in which tasks wait, or whose demand has just changed. */
        URGENT,
        /** Any other space that workers or programs are likely to look for. */
        WANTED,
        /** A member that has just appeared or moved. */
        NEW,
        ORDINARY;

        static Rank of(MemberInfo member) {
            if (MemberQuery.SPACES_WITH_DEMAND.matches(member)) {
                return SpaceDemand.of(member).map(SpaceDemand::waiting).orElse(0) > 0 ? URGENT : WANTED;
            }
            return MemberQuery.STANDALONE_SPACES.matches(member) ? WANTED : ORDINARY;
        }
    }

    /**
     * The record of one member.
     *
     * @param isFirstHand whether the member's process has been in direct contact since a tracker last listed it
     * @param rank the rank that follows from the description
     * @param changeRank the rank that follows from the last change, which was learned at {@code changedMillis}
     */
    private record Known(
            FoundMember member, long seenMillis, boolean isFirstHand, Rank rank, Rank changeRank, long changedMillis) {
        UUID id() {
            return member.info().id();
        }

        Rank rankAt(long nowMillis) {
            if (nowMillis - seenMillis >= STALE_MILLIS) {
                return Rank.ORDINARY;
            }
            return nowMillis - changedMillis < RECENT_MILLIS && changeRank.compareTo(rank) < 0 ? changeRank : rank;
        }

        MemberSighting sighting(long nowMillis) {
            return new MemberSighting(member, (int) Math.max(0, nowMillis - seenMillis), false);
        }
    }

    MembershipTable(Random random) {
        this.random = random;
    }

    /** Adds or updates a member that runs in this process. Returns whether it needs more workers than before. */
    synchronized boolean add(FoundMember member) {
        others.remove(member.info().id());
        FoundMember before = own.put(member.info().id(), member);
        return hasMoreDemand(before == null ? null : before.info(), member.info());
    }

    /** Removes a member that has left. */
    synchronized void remove(UUID id) {
        own.remove(id);
        others.remove(id);
    }

    /**
     * Records the trackers' answer to a query, and removes the members that the answer should have contained. Keeps the
     * members that contacted this process directly because they cannot reach a tracker.
     */
    synchronized void replaceListed(MemberQuery query, List<FoundMember> members, long nowMillis) {
        removeExpired(nowMillis);
        if (!query.isPartial(members)) {
            Set<UUID> listed = members.stream().map(each -> each.info().id()).collect(Collectors.toSet());
            others.values()
                    .removeIf(known ->
                            !known.isFirstHand && !listed.contains(known.id()) && query.matches(known.member.info()));
        }
        members.forEach(member -> keep(member, nowMillis, false, nowMillis));
    }

    /** Adds members that were alive just now, but whose descriptions may be old. Any recent sighting replaces them. */
    synchronized void assume(Collection<FoundMember> members, long nowMillis) {
        removeExpired(nowMillis);
        members.stream()
                .filter(member -> !others.containsKey(member.info().id()))
                .forEach(member -> keep(member, nowMillis - RECENT_MILLIS, false, nowMillis));
    }

    /** Like {@link #merge(List, long)}, but accepts from a lender only the lender's own workers. */
    synchronized News merge(GossipMessage message, long nowMillis) {
        Member sender = message.sender();
        if (sender != null && sender.isLender()) {
            removeExpired(nowMillis);
            Stream<FoundMember> known = others.values().stream().map(Known::member);
            return merge(LenderRules.accepted(sender, message.sightings(), known), nowMillis);
        }
        int size = Math.min(
                MemberSighting.MAX_MEMBERS,
                Math.max(message.knownMembers(), message.sightings().size()));
        if (size >= reportedSize || nowMillis - reportedMillis >= STALE_MILLIS) {
            reportedSize = size;
            reportedMillis = nowMillis;
        }
        return merge(message.sightings(), nowMillis);
    }

    /** Merges the sightings from another process. */
    synchronized News merge(List<MemberSighting> sightings, long nowMillis) {
        removeExpired(nowMillis);
        long lifetimeMillis = lifetimeMillis(nowMillis);
        News all = News.NONE;
        for (MemberSighting sighting : sightings) {
            long seenMillis = nowMillis - sighting.ageMillis();
            Known before = others.get(sighting.member().info().id());
            if (sighting.ageMillis() < lifetimeMillis && (before == null || seenMillis >= before.seenMillis)) {
                boolean isFirstHand = sighting.isOwn() || before != null && before.isFirstHand;
                News news = keep(sighting.member(), seenMillis, isFirstHand, nowMillis);
                all = news.compareTo(all) > 0 ? news : all;
            }
        }
        return all;
    }

    private News keep(FoundMember member, long seenMillis, boolean isFirstHand, long nowMillis) {
        MemberInfo info = member.info();
        Known before = others.get(info.id());
        if (own.containsKey(info.id()) || before == null && others.size() >= MemberSighting.MAX_MEMBERS) {
            return News.NONE;
        }
        MemberInfo old = before == null ? null : before.member.info();
        if (before != null && !isNews(before.member.info(), info)) {
            others.put(
                    info.id(),
                    new Known(member, seenMillis, isFirstHand, before.rank, before.changeRank, before.changedMillis));
            return News.NONE;
        }
        Rank change = old == null || demand(old).equals(demand(info)) ? Rank.NEW : Rank.URGENT;
        others.put(info.id(), new Known(member, seenMillis, isFirstHand, Rank.of(info), change, nowMillis));
        return nowMillis - seenMillis < RECENT_MILLIS && hasMoreDemand(old, info) ? News.DEMAND : News.CHANGE;
    }

    private static boolean isNews(MemberInfo before, MemberInfo after) {
        return MemberQuery.SPACES.matches(before) || MemberQuery.SPACES.matches(after)
                ? !before.equals(after)
                : !before.address().equals(after.address());
    }

    private static SpaceDemand demand(@Nullable MemberInfo member) {
        return member == null || !MemberQuery.SPACES.matches(member)
                ? SpaceDemand.NONE
                : SpaceDemand.of(member).orElse(SpaceDemand.NONE);
    }

    /** Returns whether a space can occupy more slots than before, or needs another kind of worker. */
    private static boolean hasMoreDemand(@Nullable MemberInfo before, MemberInfo after) {
        Map<WorkerNeeds, Integer> slots = new HashMap<>();
        demand(before).wants().forEach(want -> slots.put(want.needs(), want.slots()));
        return demand(after).wants().stream().anyMatch(want -> want.slots() > slots.getOrDefault(want.needs(), 0));
    }

    private void removeExpired(long nowMillis) {
        long lifetimeMillis = lifetimeMillis(nowMillis);
        others.values().removeIf(known -> nowMillis - known.seenMillis >= lifetimeMillis);
    }

    private long lifetimeMillis(long nowMillis) {
        return isLarge(nowMillis) ? gridSize(nowMillis) * LIFETIME_MILLIS_PER_MEMBER : GridMember.LEASE_MILLIS;
    }

    private int gridSize(long nowMillis) {
        return Math.max(size(), nowMillis - reportedMillis < STALE_MILLIS ? reportedSize : 0);
    }

    /** Returns the number of records. */
    synchronized int size() {
        return own.size() + others.size();
    }

    /** Returns whether the grid has more members than fit into a message, so that this table may lack some. */
    synchronized boolean isLarge(long nowMillis) {
        return gridSize(nowMillis) > SAMPLE_SIZE;
    }

    /** Returns all current members, the most recently seen first. */
    synchronized List<MemberSighting> sightings(long nowMillis) {
        removeExpired(nowMillis);
        return Stream.concat(
                        ownSightings(),
                        others.values().stream()
                                .map(known -> known.sighting(nowMillis))
                                .sorted(Comparator.comparingInt(MemberSighting::ageMillis)))
                .toList();
    }

    private Stream<MemberSighting> ownSightings() {
        return own.values().stream().map(member -> new MemberSighting(member, 0, true));
    }

    /**
     * Returns the records for a message: this process's own, those with the best rank, and a random sample of the rest.
     *
     * @param asked selects records to include in addition; null for none
     */
    synchronized List<MemberSighting> sample(@Nullable MemberQuery asked, long nowMillis) {
        removeExpired(nowMillis);
        List<Known> shuffled = new ArrayList<>(others.values());
        Collections.shuffle(shuffled, random);
        Map<UUID, Known> chosen = new LinkedHashMap<>();
        shuffled.stream()
                .filter(known -> known.rankAt(nowMillis) != Rank.ORDINARY)
                .sorted(Comparator.comparing(known -> known.rankAt(nowMillis)))
                .limit(MAX_PREFERRED)
                .forEach(known -> chosen.put(known.id(), known));
        for (int i = 0; i < shuffled.size() && own.size() + chosen.size() < SAMPLE_SIZE; i++) {
            chosen.put(shuffled.get(i).id(), shuffled.get(i));
        }
        if (asked != null) {
            asked.select(shuffled.stream().map(Known::member).toList())
                    .forEach(member -> chosen.computeIfAbsent(member.info().id(), others::get));
        }
        return Stream.concat(ownSightings(), chosen.values().stream().map(known -> known.sighting(nowMillis)))
                .toList();
    }

    /** Returns the members that no tracker has listed since they contacted this process directly. */
    synchronized List<FoundMember> firstHand(long nowMillis) {
        return others.values().stream()
                .filter(known -> known.isFirstHand && nowMillis - known.seenMillis < GridMember.LEASE_MILLIS)
                .map(Known::member)
                .toList();
    }
}
