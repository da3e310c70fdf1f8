package org.gridspace.worker.take;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.gridspace.allocation.WorkerAllocator;
import org.gridspace.allocation.WorkerStatus;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.SpaceCalls.Listing;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.keys.Member;
import org.jspecify.annotations.Nullable;

/**
 * Combines the calls of trackers with the worker's own choice among the spaces that it knows from other sources. Uses no
 * clock or I/O. Not thread-safe.
 */
final class CallMerger {
    /** The time for which a worker that is fully employed waits for a lost tracker, before it adds its own choice. */
    private static final long RESTART_MILLIS = 30_000;

    private final WorkerAllocator<CallMerger> allocator;
    private WorkerStatus status;
    private boolean isLive;
    private boolean isInformed;
    private long lostAtMillis;
    private Map<UUID, FoundMember> pushed = new LinkedHashMap<>();
    private Map<UUID, FoundMember> listed = Map.of();
    private List<FoundMember> alwaysServed = List.of();
    private Set<UUID> chosen = Set.of();

    /** @param member the member that runs the worker, or null in a grid without credentials */
    CallMerger(@Nullable Member member, WorkerStatus status, long seed) {
        this.status = status;
        allocator = new WorkerAllocator<>(seed);
        allocator.addWorker(this, member, status, ids -> chosen = ids);
    }

    void update(WorkerStatus next) {
        status = next;
        allocator.updateWorker(this, next);
    }

    void update(Listing listing, long nowMillis) {
        if (listing.isLive()) {
            pushed = byId(listing.pushed());
        } else if (isLive) {
            pushed = byId(listing.pushed());
            lostAtMillis = nowMillis;
        }
        isLive = listing.isLive();
        isInformed = listing.isInformed();
        Map<UUID, FoundMember> before = listed;
        listed = byId(listing.listed());
        before.keySet().stream().filter(id -> !listed.containsKey(id)).forEach(allocator::removeSpace);
        alwaysServed = new ArrayList<>();
        listed.forEach((id, space) -> {
            Optional<SpaceDemand> demand = SpaceDemand.of(space.info());
            allocator.putSpace(id, space.info().address(), demand.orElse(SpaceDemand.NONE), nowMillis);
            if (demand.isEmpty()) {
                alwaysServed.add(space);
            }
        });
        allocator.assumeOtherWorkers(Math.max(0, listed.size() - 1)); // most nodes have one space and one worker
    }

    private static Map<UUID, FoundMember> byId(List<FoundMember> spaces) {
        Map<UUID, FoundMember> byId = new LinkedHashMap<>();
        spaces.forEach(space -> byId.put(space.info().id(), space));
        return byId;
    }

    static boolean isAlwaysServed(FoundMember space) {
        return SpaceDemand.of(space.info()).isEmpty();
    }

    /** Returns whether {@link #spaces} can change without a new listing. */
    boolean needsReview() {
        return !listed.isEmpty() || !isLive && !pushed.isEmpty();
    }

    /** Returns the spaces to serve. The calls of a lost tracker hold while they lead to tasks, or nothing replaces them. */
    List<FoundMember> spaces(long nowMillis) {
        if (!isLive && isInformed) {
            pushed.keySet().removeAll(status.idleSpaces());
        }
        Map<UUID, FoundMember> all = new LinkedHashMap<>(pushed);
        if (!isLive) {
            all.replaceAll(listed::getOrDefault);
        }
        long calls =
                all.values().stream().filter(space -> !isAlwaysServed(space)).count();
        if (isLive || calls < status.maxCalls() || nowMillis - lostAtMillis >= RESTART_MILLIS) {
            allocator.allocate(nowMillis);
            listed.forEach((id, space) -> {
                if (chosen.contains(id)) {
                    all.putIfAbsent(id, space);
                }
            });
        }
        alwaysServed.forEach(space -> all.putIfAbsent(space.info().id(), space));
        return List.copyOf(all.values());
    }
}
