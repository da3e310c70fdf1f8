package org.gridspace.grid.space;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.MemberQuery;

/** Searches the trackers of a grid for a space by its name. Immutable. */
public final class SpaceFinder {
    private static final Duration TRACKER_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
    private static final long POLL_MILLIS = 250;

    /** After this time a search starts afresh, because this machine or its node may have a new address. */
    private static final long SEARCH_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final Supplier<GridNetwork> network;
    private final String name;

    /** The other spaces that had the same name from the start. None of them is a restart of the wanted space. */
    private final Set<UUID> namesakes;

    /**
     * @param network returns the network to search; may block
     * @param members the spaces that had the name at the time when the space was first found
     */
    public SpaceFinder(Supplier<GridNetwork> network, SpaceAddress space, List<FoundMember> members) {
        this.network = network;
        this.name = space.name();
        this.namesakes = members.stream()
                .map(FoundMember::info)
                .filter(info -> info.name().equals(space.name()) && !info.id().equals(space.spaceId()))
                .map(MemberInfo::id)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Searches for some seconds, and reports the space each time that it is found alive.
     *
     * @param known returns the ID that the space had last, which is preferred to any other
     * @param isWanted returns whether to continue
     */
    void search(Supplier<UUID> known, Consumer<SpaceAddress> onFound, BooleanSupplier isWanted)
            throws InterruptedException {
        long startNanos = System.nanoTime();
        try (GridDiscovery discovery = GridDiscovery.open(network.get())) {
            boolean hasTracker = discovery.awaitTracker(TRACKER_TIMEOUT);
            while (hasTracker && isWanted.getAsBoolean() && System.nanoTime() - startNanos < SEARCH_NANOS) {
                select(discovery.spaces(MemberQuery.SPACES.named(name)), known.get())
                        .ifPresent(onFound);
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
            }
        }
    }

    private Optional<SpaceAddress> select(List<FoundSpace> spaces, UUID known) {
        List<FoundSpace> candidates = spaces.stream()
                .filter(space -> !namesakes.contains(space.address().spaceId()))
                .sorted(Comparator.comparing(space -> !space.address().spaceId().equals(known)))
                .toList();
        return candidates.stream()
                .filter(space -> space.isAlive(PROBE_TIMEOUT))
                .map(FoundSpace::address)
                .findFirst();
    }
}
