package org.gridspace.discovery;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when, and to which member, a query is passed on in a large grid without a tracker, where a process may know
 * only some members. Times are milliseconds of any monotonic clock. Thread-safe.
 */
final class QueryForwarding {
    private static final long AGAIN_MILLIS = 30_000;
    private static final long RETRY_MILLIS = 4_000;

    private final Map<MemberQuery, Attempt> attempts = new ConcurrentHashMap<>();
    private @Nullable GossipEndpoint target; // guarded by this

    private record Attempt(long millis, boolean hasFailed) {}

    /** Considers a member that has replied. A lender may report only its own workers, and a newcomer knows too few. */
    synchronized void replied(GossipEndpoint other, GossipMessage reply, int knownHere) {
        int knownThere = Math.max(reply.knownMembers(), reply.sightings().size());
        if (!reply.isFromLender() && (target == null || 2 * knownThere >= knownHere)) {
            target = other;
        }
    }

    /**
     * Asks another member, unless the result that this process has is good enough or was fetched recently.
     *
     * @param ask passes the query on, and returns whether the member has replied; may block
     * @return false if the latest attempt has failed, so that the result may lack members
     */
    boolean forward(MemberQuery query, List<FoundMember> result, long nowMillis, Predicate<GossipEndpoint> ask) {
        if (query.isRandom() && query.isPartial(result)) {
            return true;
        }
        GossipEndpoint other = take(query, result.isEmpty(), nowMillis);
        if (other != null) {
            attempts.put(query, new Attempt(nowMillis, !ask.test(other)));
        }
        Attempt last = attempts.get(query);
        return last == null || !last.hasFailed;
    }

    private synchronized @Nullable GossipEndpoint take(MemberQuery query, boolean isEmpty, long nowMillis) {
        attempts.values().removeIf(attempt -> nowMillis - attempt.millis >= AGAIN_MILLIS);
        Attempt last = attempts.get(query);
        boolean isDue = last == null || (isEmpty || last.hasFailed) && nowMillis - last.millis >= RETRY_MILLIS;
        if (target == null || !isDue) {
            return null;
        }
        attempts.put(query, new Attempt(nowMillis, last != null && last.hasFailed));
        return target;
    }
}
