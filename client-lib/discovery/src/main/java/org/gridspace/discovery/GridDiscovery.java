package org.gridspace.discovery;

import java.io.IOException;
import java.rmi.server.ExportException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * What a grid's trackers know, or its members where none of those answers and the network has {@link Gossip}. Nothing that a member has registered is turned into an object: names,
 * identities and addresses are read as text and the proxies of spaces are made here.
 *
 * <p>Thread-safe. No call but those that wait blocks for longer than a few seconds, whatever state the trackers are in.
 */
public final class GridDiscovery implements AutoCloseable {
    private static final Duration ALIVE = Duration.ofMillis(500);
    private static final long AWAIT_POLL_MILLIS = 250;
    private static final Comparator<FoundSpace> BY_NAME = Comparator.comparing(
                    (FoundSpace space) -> space.address().name())
            .thenComparing(space -> space.address().spaceId());

    private final GridNetwork network;
    private final TrackerSearch search;

    /** What the last look showed, by identity: those that a tracker has lost are still there if they answer. */
    private final Map<UUID, FoundSpace> seen = new HashMap<>();

    private @Nullable SpaceWatch watch;

    private GridDiscovery(GridNetwork network) {
        this.network = network;
        search = new TrackerSearch(network);
    }

    /** Begins to search for trackers; returns at once. */
    public static GridDiscovery open(GridNetwork network) {
        return new GridDiscovery(network);
    }

    /**
     * As {@link GridMember#join(GridNetwork, MemberInfo, Object)}, with the trackers that are found here: for a process that does both, since
     * each search asks every tracker every few seconds. The member is to be closed first; what its administration changes acts here, too.
     */
    public GridMember join(MemberInfo info, Object proxy) {
        return GridMember.join(search, info, proxy);
    }

    /**
     * The spaces now, in the order of their names; possibly dead ones among them. A space that was there before and is
     * missing from the trackers, because one was restarted or is gone, is still told as long as it answers.
     */
    public List<FoundSpace> spaces() {
        return spaces(members());
    }

    private List<FoundSpace> spaces(List<FoundMember> members) {
        Map<UUID, FoundSpace> now = new LinkedHashMap<>();
        spacesAmong(members).forEach(space -> now.put(space.address().spaceId(), space));
        Map<UUID, FoundSpace> before;
        synchronized (seen) {
            before = new HashMap<>(seen);
        }
        before.forEach((id, space) -> {
            if (!now.containsKey(id) && space.isAlive(ALIVE)) {
                now.put(id, space);
            }
        });
        synchronized (seen) {
            seen.clear();
            seen.putAll(now);
        }
        return now.values().stream().sorted(BY_NAME).toList();
    }

    /** Those of them that are spaces, in the order of their names. */
    static List<FoundSpace> spacesAmong(List<FoundMember> members) {
        return members.stream()
                .filter(member -> member.info().kind().equals(MemberInfo.SPACE))
                .flatMap(member -> FoundSpace.of(member.info()).stream())
                .sorted(BY_NAME)
                .toList();
    }

    /** All members now, the trackers included, ordered by kind and name; possibly dead ones among them. */
    public List<FoundMember> members() {
        return search.look(TrackerCalls.USUAL_NANOS).members();
    }

    /** As {@link #members()}, once a tracker has answered; empty if none does in time. */
    public Optional<List<FoundMember>> awaitMembers(WaitLimit limit) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            TrackerCalls.Look look = search.look(left(limit.longest(), start));
            if (look.answers() > 0) {
                return Optional.of(look.members());
            }
            if (left(limit.longest(), start) <= 0) {
                return Optional.empty();
            }
            search.awaitChange(AWAIT_POLL_MILLIS);
        }
    }

    /** Waits for a living space with that name, or for any living one. */
    public Optional<FoundSpace> awaitSpace(@Nullable String name, Duration timeout) throws InterruptedException {
        return awaitSpace(name, WaitLimit.of(timeout));
    }

    /** Waits for a living space with that name, or for any living one. How long depends on what the trackers say, and counts from when they have said it. */
    public Optional<FoundSpace> awaitSpace(@Nullable String name, WaitLimit limit) throws InterruptedException {
        long start = System.nanoTime();
        long since = start;
        Duration patience = limit.longest();
        while (true) {
            long left = left(limit.longest(), start);
            TrackerCalls.Look look = search.look(Math.max(left, TrackerCalls.USUAL_NANOS));
            boolean isListed = false;
            for (FoundSpace space : spaces(look.members())) {
                if (name == null || name.equals(space.address().name())) {
                    if (space.isAlive(ALIVE)) {
                        return Optional.of(space);
                    }
                    isListed = true;
                }
            }
            if (look.answers() > 0) {
                Duration now = isListed ? limit.silent() : limit.absent();
                since = now.equals(patience) ? since : System.nanoTime();
                patience = now;
            }
            left = Math.min(left(limit.longest(), start), left(patience, since));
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
     * Calls the listener, one call at a time, with the spaces now and after each change until the result is closed.
     *
     * @throws IllegalStateException if the own address can't be listened on
     */
    public synchronized AutoCloseable onSpaces(Consumer<List<FoundSpace>> listener) {
        if (watch == null) {
            try {
                watch = new SpaceWatch(this, search, network.host());
            } catch (ExportException e) {
                throw new IllegalStateException("Nothing can be exported on " + network.host(), e);
            }
        }
        return watch.add(listener);
    }

    /** Waits until a tracker answers. */
    public boolean awaitTracker(Duration timeout) throws InterruptedException {
        return search.await(WaitLimit.of(timeout));
    }

    /** Waits until a tracker answers. */
    public boolean awaitTracker(WaitLimit limit) throws InterruptedException {
        return search.await(limit);
    }

    /** The trackers that answer now, by the addresses at which they were asked. */
    List<TrackerAddress> trackers() {
        return search.answering();
    }

    /** The member that has last answered in their place. */
    Optional<HostPort> informant() {
        return network.gossip().informant();
    }

    /** Whether something accepts connections where a tracker should be. */
    boolean isAnythingThere() {
        return search.isAnythingThere();
    }

    /** What is wrong between the keys of a tracker and ours. */
    Optional<IOException> refusal() {
        return search.refusal();
    }

    /** The result of a remote call; empty if it failed or took too long. */
    <T> Optional<T> call(Callable<T> task) {
        return search.call(task);
    }

    @Override
    public void close() {
        SpaceWatch open;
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
