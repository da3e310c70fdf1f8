package org.gridspace.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import net.jini.core.lookup.ServiceRegistrar;
import org.jspecify.annotations.Nullable;

/** The active searches for trackers that share one gossip instance. Configures and queries them together. Thread-safe. */
final class SharedSearches {
    private static final long FRESH_MILLIS = 3_000;

    /** The sample that a process with a tracker fetches for members without one. It exceeds a message if the grid does. */
    private static final MemberQuery RELAYED_SAMPLE = MemberQuery.ALL.sample(2 * MembershipTable.SAMPLE_SIZE);

    private final List<TrackerDiscovery> searches = new CopyOnWriteArrayList<>();
    private final Set<TrackerDiscovery> learners = ConcurrentHashMap.newKeySet();
    private final LongSupplier clock;
    private volatile @Nullable SearchTargets aim;
    private volatile long sampledMillis;

    private record SearchTargets(List<TrackerAddress> trackers, Set<String> groups) {}

    /** @param clock returns the milliseconds of a monotonic clock */
    SharedSearches(LongSupplier clock) {
        this.clock = clock;
        this.sampledMillis = clock.getAsLong() - GridMember.LEASE_MILLIS;
    }

    void add(TrackerDiscovery search) {
        searches.add(search);
    }

    /** Removes a search, and returns whether it was the first. The caller must exclude other changes. */
    boolean remove(TrackerDiscovery search) {
        boolean wasFirst = searches.indexOf(search) == 0;
        searches.remove(search);
        learners.remove(search);
        return wasFirst;
    }

    Optional<TrackerDiscovery> first() {
        return searches.stream().findFirst();
    }

    /** Returns a search whose tracker answers. */
    Optional<TrackerDiscovery> withTracker() {
        return searches.stream()
                .filter(search -> search.getRegistrars().length > 0)
                .findFirst();
    }

    void forEach(Consumer<TrackerDiscovery> action) {
        searches.forEach(action);
    }

    /** Includes a search in {@link #learnFromContacts}. Returns false if it is included already, or has ended. */
    boolean addLearner(TrackerDiscovery search) {
        return searches.contains(search) && learners.add(search);
    }

    void learnFromContacts(List<FoundMember> records) {
        learners.forEach(each -> each.learnFrom(records, true));
    }

    /** Sets the trackers and groups of all searches. */
    void aim(List<TrackerAddress> trackers, Set<String> groups) {
        var next = new SearchTargets(List.copyOf(trackers), Set.copyOf(groups));
        if (!next.equals(aim)) {
            aim = next;
            searches.forEach(this::aim);
        }
    }

    /** Gives a search the trackers and groups that were set last, if any. */
    void aim(TrackerDiscovery search) {
        SearchTargets now = aim;
        if (now != null) {
            search.setGiven(now.trackers);
            if (!now.groups.equals(search.groups())) {
                search.setGroups(now.groups);
            }
        }
    }

    boolean isAimed() {
        return aim != null;
    }

    boolean shouldGossip(boolean arePeersNamed) {
        return searches.stream().anyMatch(search -> search.shouldGossip(arePeersNamed));
    }

    Optional<String> refusal() {
        return searches.stream()
                .flatMap(search -> search.refusal().stream())
                .map(IOException::getMessage)
                .findFirst();
    }

    List<TrackerAddress> answering() {
        return searches.stream()
                .flatMap(search -> search.answering().keySet().stream())
                .distinct()
                .toList();
    }

    Stream<TrackerAddress> lost() {
        return searches.stream().flatMap(search -> search.lost().stream()).distinct();
    }

    List<TrackerListing> listings(Duration timeout) {
        Map<TrackerAddress, ServiceRegistrar> trackers = new LinkedHashMap<>();
        searches.forEach(search -> trackers.putAll(search.answering()));
        return TrackerListing.of(trackers, timeout);
    }

    List<FoundMember> queryMembers(MemberQuery query) {
        try {
            return first().map(search -> search.queryMembers(query, TrackerClient.TIMEOUT_NANOS)
                            .members())
                    .orElse(List.of());
        } catch (RejectedExecutionException e) {
            return List.of(); // the search was closed in the meantime
        }
    }

    /** Asks a tracker, if one answers, for the members that the sender of a gossip request needs. */
    void lookUpFor(GossipMessage request) {
        withTracker().ifPresent(search -> lookUpFor(request, search));
    }

    private void lookUpFor(GossipMessage request, TrackerDiscovery search) {
        List<MemberQuery> queries = new ArrayList<>();
        if (clock.getAsLong() - sampledMillis > FRESH_MILLIS) {
            TrackerClient.MemberList sample = search.queryMembers(RELAYED_SAMPLE, TrackerClient.TIMEOUT_NANOS);
            if (sample.answers() == 0) {
                return;
            } else if (RELAYED_SAMPLE.isPartial(sample.members())) {
                queries.add(MemberQuery.SPACES_WITH_DEMAND.sample(MembershipTable.SAMPLE_SIZE));
                queries.add(MemberQuery.STANDALONE_SPACES.sample(GridContacts.MAX_OF_A_KIND));
            }
            sampledMillis = clock.getAsLong();
        }
        Optional.ofNullable(request.query()).ifPresent(queries::add);
        queries.forEach(query -> search.queryMembers(query, TrackerClient.TIMEOUT_NANOS));
    }
}
