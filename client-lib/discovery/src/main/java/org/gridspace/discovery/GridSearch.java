package org.gridspace.discovery;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.keys.NotAdmitted;
import org.gridspace.vocabulary.HostPort;
import org.jspecify.annotations.Nullable;

/**
 * Finds the trackers, spaces and members that a program or command needs, within a time limit. If something is not
 * found, the exception explains what is missing. Confined to one thread.
 */
public final class GridSearch implements AutoCloseable {
    /** The advice for a grid in which no space is registered. */
    public static final String RESTART_ADVICE =
            "restart its host with the same options, including any --data, or start a new one with `gridspace space NAME`";

    private static final Duration SOON = Duration.ofSeconds(3);
    private static final Duration PROBE = Duration.ofSeconds(1);

    private static final String ADVICE = "; run `gridspace doctor` to find the cause";

    private final GridNetwork network;
    private final GridDiscovery discovery;
    private final WaitLimit limit;

    private GridSearch(GridNetwork network, GridDiscovery discovery, WaitLimit limit) {
        this.network = network;
        this.discovery = discovery;
        this.limit = limit;
    }

    /**
     * Waits for a tracker of the given network and returns a search that uses it.
     *
     * @throws GridUnavailable if no tracker answers in time
     * @throws PolicyDenied if the tracker rejects this process or belongs to another grid
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public static GridSearch open(GridNetwork network, WaitLimit limit) throws InterruptedException {
        GridDiscovery discovery = GridDiscovery.open(network);
        boolean found = false;
        try {
            long start = System.nanoTime();
            found = discovery.awaitTracker(limit)
                    || discovery.awaitTracker(leftForPeers(network.gossip(), limit, start));
            IOException refusal = found ? null : discovery.refusal().orElse(null);
            if (refusal != null) {
                String reason = String.valueOf(refusal.getMessage());
                throw refusal instanceof NotAdmitted
                        ? new PolicyDenied(reason, refusal)
                        : new GridUnavailable(reason, refusal);
            } else if (!found) {
                throw new GridUnavailable(nobody(network, discovery) + "; gave up after " + elapsed(start) + ADVICE);
            }
            return new GridSearch(network, discovery, limit);
        } finally {
            if (!found) {
                discovery.close();
            }
        }
    }

    /** Waits until each specified tracker has answered or failed to. Until then, a list may lack what only one of them knows. */
    public void awaitAllTrackers() throws InterruptedException {
        discovery.awaitFirstChecks(limit.silent());
    }

    /** Returns how much longer to wait for the specified members, which get as much time as a tracker in their state. */
    private static Duration leftForPeers(Gossip gossip, WaitLimit limit, long startNanos) {
        if (gossip.replacesTrackers() || gossip.refusal().isPresent()) {
            return Duration.ZERO;
        }
        List<PortProbe> ports = PortProbe.of(gossip.peers(), PROBE);
        Duration silent = ports.contains(PortProbe.SILENT) ? limit.silent() : Duration.ZERO;
        return (ports.contains(PortProbe.OPEN) ? limit.longest() : silent).minusNanos(System.nanoTime() - startNanos);
    }

    private static String nobody(GridNetwork network, GridDiscovery discovery) {
        return "no tracker answers " + where(network)
                + (discovery.isAnythingThere() ? ", although the port is open" : "")
                + (network.gossip().replacesTrackers() ? ", nor a member that knows the space" : norPeers(network));
    }

    /**
     * Returns a phrase that says where the trackers of {@code network} are searched, to follow the words "no tracker
     * answers".
     */
    public static String where(GridNetwork network) {
        return network.trackers().isEmpty()
                ? "the multicast request"
                : "at "
                        + network.trackers().stream()
                                .map(TrackerAddress::toString)
                                .collect(Collectors.joining(", "));
    }

    /**
     * Returns a phrase, to follow that of {@link #where}, which says that the specified members do not answer either.
     * Returns an empty string if no members were specified.
     */
    public static String norPeers(GridNetwork network) {
        List<HostPort> peers = network.gossip().peers();
        return peers.isEmpty()
                ? ""
                : ", and no member answers at "
                        + peers.stream().map(HostPort::toString).collect(Collectors.joining(", "));
    }

    private static String elapsed(long startNanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
        return millis < 1000 ? millis + " ms" : (millis + 500) / 1000 + " s";
    }

    /**
     * Waits for a space that is alive and returns it.
     *
     * @param name the name of the space, or null for the only space. With null, the spaces of nodes are considered only
     *     if there is no other space, and then the first by name is returned
     * @throws GridUnavailable if no such space is found in time, or the name is null and there are several spaces
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public FoundSpace space(@Nullable String name) throws InterruptedException {
        long start = System.nanoTime();
        Optional<FoundSpace> found = discovery.awaitSpace(name, limit);
        // A node that has just started, and finds no tracker, is ready before the other members know its space.
        if (found.isEmpty()
                && NodeCard.find().filter(node -> node.space().equals(name)).isPresent()) {
            found = discovery.awaitSpace(name, limit.longest().minusNanos(System.nanoTime() - start));
        }
        if (found.isEmpty()) {
            throw new GridUnavailable(missing(name));
        }
        return name == null ? defaultSpace().orElse(found.get()) : found.get();
    }

    /** Returns whether a name is that of a space which {@code gridspace run} serves inside a program, and which ends with it. */
    public static boolean isTemporary(String space) {
        return space.matches("run-\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    }

    /** Returns the only live space that does not belong to a node, or an empty optional if there is none. */
    private Optional<FoundSpace> defaultSpace() {
        List<FoundSpace> alive = discovery.spaces(MemberQuery.STANDALONE_SPACES).stream()
                .filter(space -> !isTemporary(space.address().name()) && space.isAlive(PROBE))
                .toList();
        if (alive.size() > 1) {
            throw new GridUnavailable(
                    "the grid has several spaces; specify one of them in the address: " + names(alive));
        }
        return alive.stream().findFirst();
    }

    private String missing(@Nullable String name) throws InterruptedException {
        Optional<List<FoundMember>> members = discovery.awaitMembers(MemberQuery.SPACES, WaitLimit.of(SOON));
        if (members.isEmpty()) {
            return noList("spaces");
        }
        List<FoundSpace> spaces = discovery.spacesAmong(members.get()).stream()
                .filter(space -> name != null || !isTemporary(space.address().name()))
                .toList();
        if (name == null && !spaces.isEmpty()) {
            return "no space answers; registered spaces: " + names(spaces) + ADVICE;
        }
        for (FoundSpace space : spaces) {
            if (space.address().name().equals(name)) {
                return "the space '" + name + "' is registered, but does not answer at "
                        + HostPort.text(space.address().host(), space.address().port()) + ADVICE;
            }
        }
        if (discovery.trackers().isEmpty() && !network.trackers().isEmpty()) {
            return nobody(network, discovery) + (spaces.isEmpty() ? "" : "; known spaces: " + names(spaces)) + ADVICE;
        }
        return (name == null ? "no space is registered; " : "no space named '" + name + "' is registered; ")
                + (spaces.isEmpty() ? RESTART_ADVICE : "registered spaces: " + names(spaces));
    }

    private String noList(String what) {
        String ports = discovery.lookupAddresses().stream().map(String::valueOf).collect(Collectors.joining(", "));
        return ports.isEmpty()
                ? nobody(network, discovery) + ADVICE
                : "a tracker was found, but it did not return the list of " + what + " in time"
                        + "; a firewall may block its lookup service at " + ports + ADVICE;
    }

    private static String names(List<FoundSpace> spaces) {
        return spaces.stream()
                .map(space -> space.address().name())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    /**
     * Returns all registered members, including the trackers, ordered by kind and name.
     *
     * @throws GridUnavailable if no tracker returns the list in time
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public List<FoundMember> members() throws InterruptedException {
        return members(MemberQuery.ALL);
    }

    /**
     * Returns the registered members that a query selects, ordered by kind and name.
     *
     * @throws GridUnavailable if no tracker answers in time
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public List<FoundMember> members(MemberQuery query) throws InterruptedException {
        return discovery.awaitMembers(query, limit).orElseThrow(() -> new GridUnavailable(noList("members")));
    }

    /**
     * Returns the URI with which programs connect to a space. It names a tracker that answers or, if there is none, a
     * member.
     *
     * @throws GridUnavailable if neither a tracker nor a member answers any longer
     */
    public String uri(String space) {
        return discovery.trackers().stream()
                        .findFirst()
                        .map(tracker -> "jini://" + tracker)
                        .or(() -> discovery.informant().map(peer -> "peer://" + peer))
                        .orElseThrow(() -> new GridUnavailable("the tracker no longer answers" + ADVICE))
                + "/" + space;
    }

    /**
     * Returns the registered spaces, ordered by name.
     *
     * @throws GridUnavailable if no tracker returns the list in time
     * @throws InterruptedException if the thread is interrupted while waiting
     */
    public List<FoundSpace> spaces() throws InterruptedException {
        return discovery.spacesAmong(members(MemberQuery.SPACES));
    }

    /**
     * Returns the underlying discovery, for callers that continue to search. It is closed together with this search.
     */
    public GridDiscovery discovery() {
        return discovery;
    }

    @Override
    public void close() {
        discovery.close();
    }
}
