package org.gridspace.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.annotation.Internal;
import org.gridspace.keys.Identity;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Finds the spaces and other members of a grid by querying its trackers. If no tracker answers and the network uses
 * {@link Gossip}, other members are queried instead. Nothing that a member has registered is deserialized: names, IDs
 * and addresses are read as text, and the proxies of spaces are created locally.
 *
 * <p>Thread-safe. Except for the {@code await} methods, no method blocks for more than a few seconds, regardless of the
 * state of the trackers.
 */
public final class GridDiscovery implements AutoCloseable {
    private static final Duration ALIVE = Duration.ofMillis(500);
    private static final long AWAIT_POLL_MILLIS = 250;
    private static final int FIRST_SPACES = 8;
    private static final Comparator<FoundSpace> BY_NAME = Comparator.comparing(
                    (FoundSpace space) -> space.address().name())
            .thenComparing(space -> space.address().spaceId());

    private final GridNetwork network;
    private final TrackerDiscovery search;

    /** The spaces of earlier queries, by ID. A space that the trackers no longer list is kept while it answers. */
    private final Map<UUID, FoundMember> seen = new ConcurrentHashMap<>();

    /** The copy of the trackers' lists, if this discovery keeps one. */
    private volatile @Nullable TopicSubscription followed;

    private @Nullable SpaceWatcher watch;

    private GridDiscovery(GridNetwork network) {
        this.network = network;
        search = new TrackerDiscovery(network);
        network.gossip().learnTrackers(search);
    }

    /** Starts searching for the trackers of the given network and returns immediately. */
    public static GridDiscovery open(GridNetwork network) {
        return new GridDiscovery(network);
    }

    /**
     * Like {@link GridMember#join(GridNetwork, MemberInfo, Object)}, but registers with the trackers that this
     * discovery finds. Use this method in a process that both searches and registers, because each search polls every
     * tracker every few seconds. Close the member before this discovery. Changes to the member's trackers and groups
     * also affect this discovery.
     */
    public GridMember join(MemberInfo info, Object proxy) {
        return GridMember.join(search, info, proxy);
    }

    /**
     * Returns the current spaces, ordered by name. The list may include spaces that have died. A space that was listed
     * before and is now missing, because a tracker was restarted or is gone, is included as long as it answers.
     */
    public List<FoundSpace> spaces() {
        return spaces(MemberQuery.SPACES);
    }

    /** Like {@link #spaces()}, but returns only the spaces that a query selects. */
    public List<FoundSpace> spaces(MemberQuery query) {
        return spaces(query, members(query));
    }

    private List<FoundSpace> spaces(MemberQuery query, List<FoundMember> listed) {
        Map<UUID, FoundMember> missing = new HashMap<>(query.isPartial(listed) ? Map.of() : seen);
        missing.values().removeIf(space -> !query.matches(space.info()));
        List<FoundMember> now = new ArrayList<>(listed);
        listed.forEach(space -> missing.remove(space.info().id()));
        if (!missing.isEmpty() && (query.name() != null || !query.conditions().isEmpty())) {
            for (FoundMember changed : members(MemberQuery.SPACES.withIds(missing.keySet()))) {
                missing.remove(changed.info().id()); // still listed, but with another name or other attributes
                seen.remove(changed.info().id());
                now.addAll(query.select(List.of(changed)));
            }
        }
        missing.forEach((id, space) -> {
            if (spacesAmong(List.of(space)).stream().anyMatch(found -> found.isAlive(ALIVE))) {
                now.add(space);
            } else {
                seen.remove(id, space);
            }
        });
        MemberQuery.SPACES.select(now).forEach(space -> seen.put(space.info().id(), space));
        return spacesAmong(now);
    }

    /** Returns the spaces on disk that the trackers remember, also if their hosts have stopped. */
    @Internal
    public StoredSpaces storedSpaces() {
        return new StoredSpaces(search);
    }

    /** Returns the spaces among the given members, ordered by name. */
    List<FoundSpace> spacesAmong(List<FoundMember> members) {
        return members.stream()
                .filter(member -> member.info().kind().equals(MemberInfo.SPACE))
                .flatMap(member -> FoundSpace.of(member.info(), network.identity()).stream())
                .sorted(BY_NAME)
                .toList();
    }

    /**
     * Returns all current members, including the trackers, ordered by kind and name. The list may include members that
     * have died.
     */
    public List<FoundMember> members() {
        return members(MemberQuery.ALL);
    }

    /** Like {@link #members()}, but returns only the members that a query selects. */
    public List<FoundMember> members(MemberQuery query) {
        return query(query, TrackerClient.TIMEOUT_NANOS).members();
    }

    /**
     * Subscribes to all changes of members, and answers later queries from the resulting copy. Call this method if the
     * process reads the whole list again and again.
     */
    public synchronized void followChanges() {
        if (followed == null) {
            followed = search.subscribe(MemberQuery.TOPIC, MemberQuery.ALL.parameters(), (updated, removed) -> {});
        }
    }

    private TrackerClient.MemberList query(MemberQuery query, long firstNanos) {
        TopicSubscription copy = followed;
        if (copy == null || !copy.isLive() || !search.plainRegistrars().isEmpty()) {
            return search.queryMembers(query, firstNanos);
        }
        // An empty query detects a silent tracker long before its connection times out.
        int answers = search.queryTrackers(MemberQuery.ALL.withIds(List.of()), firstNanos)
                .answers();
        List<FoundMember> listed = answers == 0 ? List.of() : query.select(copy.members());
        return search.gossip()
                .complete(search, query, new TrackerClient.MemberList(listed, Math.min(1, answers), false));
    }

    /**
     * Like {@link #members()}, but waits until a tracker has answered.
     *
     * @return the members, or an empty optional if no tracker answers in time
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public Optional<List<FoundMember>> awaitMembers(WaitLimit limit) throws InterruptedException {
        return awaitMembers(MemberQuery.ALL, limit);
    }

    /** Like {@link #awaitMembers(WaitLimit)}, but returns only the members that a query selects. */
    Optional<List<FoundMember>> awaitMembers(MemberQuery query, WaitLimit limit) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            TrackerClient.MemberList look = query(query, left(limit.longest(), start));
            if (look.answers() > 0) {
                return Optional.of(look.members());
            }
            if (left(limit.longest(), start) <= 0) {
                return Optional.empty();
            }
            search.awaitChange(AWAIT_POLL_MILLIS);
        }
    }

    /**
     * Waits for a space that is alive.
     *
     * @param name the name of the space, or null for any space
     * @param timeout the maximum time to wait
     * @return the space, or an empty optional if none is found in time
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public Optional<FoundSpace> awaitSpace(@Nullable String name, Duration timeout) throws InterruptedException {
        return awaitSpace(name, WaitLimit.of(timeout));
    }

    /**
     * Waits for a space that is alive. The applicable limit depends on whether the trackers list the space, and is
     * measured from the time of that answer. While only other members answer, the limit for the trackers applies too.
     *
     * @param name the name of the space, or null for any space that is not temporary
     * @param limit the time limits
     * @return the space, or an empty optional if none is found in time
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public Optional<FoundSpace> awaitSpace(@Nullable String name, WaitLimit limit) throws InterruptedException {
        long start = System.nanoTime();
        long since = start;
        Duration timeLimit = limit.longest();
        MemberQuery query = name == null ? MemberQuery.SPACES.first(FIRST_SPACES) : MemberQuery.SPACES.named(name);
        while (true) {
            long left = left(limit.longest(), start);
            TrackerClient.MemberList look = query(query, Math.max(left, TrackerClient.TIMEOUT_NANOS));
            List<FoundSpace> listed = spaces(query, look.members()).stream()
                    .filter(space -> name != null
                            || !GridSearch.isTemporary(space.address().name()))
                    .toList();
            Optional<FoundSpace> alive =
                    listed.stream().filter(space -> space.isAlive(ALIVE)).findFirst();
            if (alive.isPresent()) {
                return alive;
            } else if (query.isPartial(look.members())) {
                query = MemberQuery.SPACES;
                continue;
            }
            if (look.answers() > 0) {
                TrackerStatus space = listed.isEmpty() ? TrackerStatus.REFUSED : TrackerStatus.SILENT;
                Duration now = space.better(search.awaited()).timeout(limit);
                since = now.equals(timeLimit) ? since : System.nanoTime();
                timeLimit = now;
            }
            left = Math.min(left(limit.longest(), start), left(timeLimit, since));
            if (left <= 0) {
                return Optional.empty();
            }
            search.awaitChange(Math.min(TimeUnit.NANOSECONDS.toMillis(left) + 1, AWAIT_POLL_MILLIS));
        }
    }

    private static long left(Duration limit, long sinceNanos) {
        return limit.toNanos() - (System.nanoTime() - sinceNanos);
    }

    /**
     * Calls a listener with the current spaces, and again after each change. Calls are made one at a time.
     *
     * @return an object that removes the listener when it is closed
     */
    public AutoCloseable onSpaces(Consumer<List<FoundSpace>> listener) {
        return new SpaceListObserver(this, search, watcher(), listener);
    }

    /**
     * Tells a worker which spaces it may have to serve, and again after each change. The listener must not block.
     *
     * @param status the worker's status, by which trackers choose its spaces
     */
    @Internal
    public SpaceCalls onCalls(Map<String, String> status, Consumer<SpaceCalls.Listing> listener) {
        return new SpaceCalls(search, network.gossip(), watcher(), status, listener);
    }

    private synchronized SpaceWatcher watcher() {
        if (watch == null) {
            watch = new SpaceWatcher(search, network);
        }
        return watch;
    }

    /**
     * Waits until a tracker answers, or a member answers in its place.
     *
     * @return false if the timeout has elapsed or this discovery is closed
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public boolean awaitTracker(Duration timeout) throws InterruptedException {
        return search.await(WaitLimit.of(timeout));
    }

    /**
     * Waits until a tracker answers, or a member answers in its place.
     *
     * @return false if the applicable limit has elapsed or this discovery is closed
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public boolean awaitTracker(WaitLimit limit) throws InterruptedException {
        return search.await(limit);
    }

    /** See {@link GridSearch#awaitAllTrackers}. */
    void awaitFirstChecks(Duration timeout) throws InterruptedException {
        search.awaitFirstChecks(timeout);
    }

    /** Returns the addresses at which trackers currently answer. */
    List<TrackerAddress> trackers() {
        return List.copyOf(search.answering().keySet());
    }

    /** Returns the trackers that should answer but do not. Does not block. */
    public List<TrackerAddress> lostTrackers() {
        return search.lost();
    }

    /** Returns the addresses to which lookups are sent. */
    List<TrackerAddress> lookupAddresses() {
        return search.answering().entrySet().stream()
                .map(tracker -> TrackerListing.lookupAddress(tracker.getKey(), tracker.getValue()))
                .toList();
    }

    /** Returns the identity with which this discovery and the spaces that it finds connect. */
    public Identity identity() {
        return network.identity();
    }

    /** Returns the member that most recently answered in place of the trackers. */
    Optional<HostPort> informant() {
        return network.gossip().informant();
    }

    /** Returns whether something accepts connections at the address of a tracker. */
    public boolean isAnythingThere() {
        return search.isAnythingThere();
    }

    /** Returns the authentication failure between this process and a tracker, if there is one. */
    Optional<IOException> refusal() {
        return search.refusal();
    }

    @Override
    public void close() {
        SpaceWatcher open;
        synchronized (this) {
            open = watch;
            watch = null;
        }
        if (open != null) {
            open.close();
        }
        search.close();
    }
}
