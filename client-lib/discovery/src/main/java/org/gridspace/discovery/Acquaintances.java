package org.gridspace.discovery;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Who is there, as far as a process has heard. Only a member itself and a tracker make a sighting new: among the others it ages, and so the dead vanish
 * everywhere at the same time. Thread-safe; times are milliseconds of any steady clock.
 */
final class Acquaintances {
    private final Map<UUID, FoundMember> own = new HashMap<>();
    private final Map<UUID, Known> others = new HashMap<>();

    /** @param isFirstHand whether the member has said so itself */
    private record Known(FoundMember member, long seenMillis, boolean isFirstHand) {}

    /** A member of this process has come, or changed. */
    synchronized void add(FoundMember member) {
        own.put(member.info().id(), member);
    }

    /** It has left. */
    synchronized void remove(UUID id) {
        own.remove(id);
        others.remove(id);
    }

    /** What trackers say replaces all but those who came by themselves, as they reach no tracker. */
    synchronized void listed(List<FoundMember> members, long nowMillis) {
        others.values().removeIf(known -> !known.isFirstHand);
        members.forEach(member -> keep(new Known(member, nowMillis, false)));
    }

    /** Takes in what another process tells; answers whether somebody is new, or elsewhere. */
    synchronized boolean told(List<Sighting> sightings, long nowMillis) {
        forget(nowMillis);
        boolean isNews = false;
        for (Sighting sighting : sightings) {
            MemberInfo info = sighting.member().info();
            var heard = new Known(sighting.member(), nowMillis - sighting.ageMillis(), sighting.isOwn());
            Known before = others.get(info.id());
            if (sighting.ageMillis() < GridMember.LEASE_MILLIS
                    && !own.containsKey(info.id())
                    && (before == null || heard.seenMillis >= before.seenMillis)) {
                keep(heard);
                isNews |= before == null || !before.member.info().address().equals(info.address());
            }
        }
        return isNews;
    }

    private void keep(Known known) {
        UUID id = known.member.info().id();
        if (others.size() < Sighting.MOST || others.containsKey(id)) {
            others.put(id, known);
        }
    }

    private void forget(long nowMillis) {
        others.values().removeIf(known -> nowMillis - known.seenMillis >= GridMember.LEASE_MILLIS);
    }

    /** All, the latest first. */
    synchronized List<Sighting> sightings(long nowMillis) {
        forget(nowMillis);
        return Stream.concat(
                        own.values().stream().map(member -> new Sighting(member, 0, true)),
                        others.values().stream()
                                .filter(known ->
                                        !own.containsKey(known.member.info().id()))
                                .map(known -> new Sighting(known.member, (int) (nowMillis - known.seenMillis), false))
                                .sorted(Comparator.comparingInt(Sighting::ageMillis)))
                .toList();
    }

    /** Those whom no tracker lists, but who have come by themselves. */
    synchronized List<FoundMember> firstHand(long nowMillis) {
        forget(nowMillis);
        return others.values().stream()
                .filter(Known::isFirstHand)
                .map(Known::member)
                .toList();
    }
}
