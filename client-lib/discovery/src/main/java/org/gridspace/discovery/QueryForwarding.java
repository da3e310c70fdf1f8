package org.gridspace.discovery;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Decides when, and to which member, a query is passed on in a large grid without a tracker, where a process may know
 * only some members. Times are milliseconds of any monotonic clock. Thread-safe.
 */
final class QueryForwarding {
    private static final long AGAIN_MILLIS = 30_000;
    private static final long AGAIN_IF_EMPTY_MILLIS = 4_000;

    private final Map<MemberQuery, Long> askedMillis = new HashMap<>();
    private @Nullable GossipEndpoint target;

    /** Considers a member that has replied. A lender may report only its own workers, and a newcomer knows too few. */
    synchronized void replied(GossipEndpoint other, GossipMessage reply, int knownHere) {
        Member sender = reply.sender();
        int knownThere = Math.max(reply.knownMembers(), reply.sightings().size());
        if ((sender == null || !sender.isLender()) && (target == null || 2 * knownThere >= knownHere)) {
            target = other;
        }
    }

    /** Returns the member to ask now, unless the result that this process has is good enough or was fetched recently. */
    synchronized Optional<GossipEndpoint> take(MemberQuery query, List<FoundMember> result, long nowMillis) {
        askedMillis.values().removeIf(millis -> nowMillis - millis >= AGAIN_MILLIS);
        Long last = askedMillis.get(query);
        boolean isRecent = last != null && (!result.isEmpty() || nowMillis - last < AGAIN_IF_EMPTY_MILLIS);
        if (target == null || isRecent || query.isRandom() && query.isPartial(result)) {
            return Optional.empty();
        }
        askedMillis.put(query, nowMillis);
        return Optional.of(target);
    }
}
