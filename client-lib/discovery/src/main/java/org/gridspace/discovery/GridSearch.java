package org.gridspace.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/** Looks for what a program or command needs of a grid, within a limit, and says what is missing. Confined to one thread. */
public final class GridSearch implements AutoCloseable {
    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Duration PROBE = Duration.ofSeconds(1);

    private final GridDiscovery discovery;
    private final WaitLimit limit;

    private GridSearch(GridDiscovery discovery, WaitLimit limit) {
        this.discovery = discovery;
        this.limit = limit;
    }

    /**
     * Finds a tracker.
     *
     * @throws GridUnavailable if none answers in time
     * @throws PolicyDenied if it doesn't let this process in, or is of another grid
     */
    public static GridSearch open(GridNetwork network, WaitLimit limit) throws InterruptedException {
        GridDiscovery discovery = GridDiscovery.open(network);
        boolean found = false;
        try {
            long start = System.nanoTime();
            found = discovery.awaitTracker(limit);
            IOException refusal = found ? null : discovery.refusal().orElse(null);
            if (refusal != null) {
                String reason = String.valueOf(refusal.getMessage());
                throw refusal instanceof NotAdmitted
                        ? new PolicyDenied(reason, refusal)
                        : new GridUnavailable(reason, refusal);
            } else if (!found) {
                throw new GridUnavailable("no tracker answers " + where(network)
                        + (discovery.isAnythingThere() ? ", though something listens there" : "") + norPeers(network)
                        + "; gave up after " + elapsed(start));
            }
            return new GridSearch(discovery, limit);
        } finally {
            if (!found) {
                discovery.close();
            }
        }
    }

    /** Where the trackers of {@code network} are looked for, as the end of a sentence. */
    public static String where(GridNetwork network) {
        return network.trackers().isEmpty()
                ? "the multicast request"
                : "at "
                        + network.trackers().stream()
                                .map(TrackerAddress::toString)
                                .collect(Collectors.joining(", "));
    }

    /** That the members which were named don't answer either, to go on with such a sentence; empty if none was. */
    public static String norPeers(GridNetwork network) {
        List<HostPort> peers = network.gossip().peers();
        return peers.isEmpty()
                ? ""
                : ", nor a member at " + peers.stream().map(HostPort::toString).collect(Collectors.joining(", "));
    }

    private static String elapsed(long startNanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        return millis < 1000 ? millis + " ms" : (millis + 500) / 1000 + " s";
    }

    /**
     * The living space of that name.
     *
     * @param name null for the only one; those of nodes count only if there is no other, and then the first by name will do
     * @throws GridUnavailable if there's none in time, or several to choose from
     */
    public FoundSpace space(@Nullable String name) throws InterruptedException {
        Optional<FoundSpace> found = discovery.awaitSpace(name, limit);
        if (found.isEmpty()) {
            throw new GridUnavailable(missing(name));
        }
        return name == null ? usual().orElse(found.get()) : found.get();
    }

    /** The only one that isn't a node's; empty if all are. */
    private Optional<FoundSpace> usual() {
        Set<UUID> ofNodes = discovery.members().stream()
                .map(FoundMember::info)
                .filter(info -> info.attributes().containsKey(NodeCard.ATTRIBUTE))
                .map(MemberInfo::id)
                .collect(Collectors.toSet());
        List<FoundSpace> alive = discovery.spaces().stream()
                .filter(space -> !ofNodes.contains(space.address().spaceId()) && space.isAlive(PROBE))
                .toList();
        if (alive.size() > 1) {
            throw new GridUnavailable("several spaces to choose from, name one in the address: " + names(alive));
        }
        return alive.stream().findFirst();
    }

    private String missing(@Nullable String name) throws InterruptedException {
        Optional<List<FoundMember>> members = discovery.awaitMembers(WaitLimit.of(SOON));
        if (members.isEmpty()) {
            return "the tracker was found, and doesn't say which spaces there are";
        }
        List<FoundSpace> spaces = GridDiscovery.spacesAmong(members.get());
        if (name == null) {
            return spaces.isEmpty() ? "no space is registered" : "no space answers; registered are: " + names(spaces);
        }
        for (FoundSpace space : spaces) {
            if (space.address().name().equals(name)) {
                return "the space '" + name + "' is registered, but doesn't answer at "
                        + HostPort.text(space.address().host(), space.address().port());
            }
        }
        return "no space '" + name + "' is registered; "
                + (spaces.isEmpty() ? "there is none at all" : "there are: " + names(spaces));
    }

    private static String names(List<FoundSpace> spaces) {
        return spaces.stream()
                .map(space -> space.address().name())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /**
     * Everybody who is registered, the trackers included, ordered by kind and name.
     *
     * @throws GridUnavailable if no tracker says so in time
     */
    public List<FoundMember> members() throws InterruptedException {
        return discovery
                .awaitMembers(limit)
                .orElseThrow(() -> new GridUnavailable("the tracker was found, and doesn't say who is registered"));
    }

    /**
     * The address by which programs join a space: through a tracker that answers, or else through a member.
     *
     * @throws GridUnavailable if neither does any more
     */
    public String uri(String space) {
        return discovery.trackers().stream()
                        .findFirst()
                        .map(tracker -> "jini://" + tracker)
                        .or(() -> discovery.informant().map(peer -> "peer://" + peer))
                        .orElseThrow(() -> new GridUnavailable("the tracker is gone again"))
                + "/" + space;
    }

    /** The spaces that are registered, in the order of their names. */
    public List<FoundSpace> spaces() throws InterruptedException {
        return GridDiscovery.spacesAmong(members());
    }

    /** What it searches with, for whoever goes on looking; closed with this. */
    public GridDiscovery discovery() {
        return discovery;
    }

    @Override
    public void close() {
        discovery.close();
    }
}
