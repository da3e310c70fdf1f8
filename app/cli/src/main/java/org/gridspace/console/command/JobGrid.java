package org.gridspace.console.command;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.NodeCard;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.keys.Keys;
import org.gridspace.keys.Membership;
import org.gridspace.keys.Role;
import org.gridspace.local.EmbeddedGrid;
import org.jspecify.annotations.Nullable;

/** Where the tasks of one program go. Thread-safe. */
final class JobGrid implements AutoCloseable {
    private static final int OWN_WORKERS = 2;
    private static final String SAYING = "gridspace run: ";

    private final String space;
    private final String uri;
    private final @Nullable ClosedAtExit<?> own;

    private JobGrid(String space, String uri, @Nullable ClosedAtExit<?> own) {
        this.space = space;
        this.uri = uri;
        this.own = own;
    }

    /**
     * The grid that a tracker knows.
     *
     * @param space the space to use; null for a new one in this process
     * @param err where the user hears what it waits for
     * @throws GridUnavailable if there's no tracker, or no such space
     */
    static JobGrid join(LookupOptions network, @Nullable String space, PrintWriter err) throws Exception {
        return join(network.lookup(err), network, space, err);
    }

    /** The same with a new space, or a grid of two workers on this machine where no tracker answers. */
    static JobGrid joinOrStart(LookupOptions network, PrintWriter err) throws Exception {
        GridLookup lookup;
        try {
            lookup = network.lookup(err);
        } catch (GridUnavailable e) {
            err.println(SAYING + NodeCard.whyNot().orElse(e.getMessage())
                    + ". The program has a grid of its own on this machine, with " + OWN_WORKERS + " workers");
            ClosedAtExit<EmbeddedGrid> own = ClosedAtExit.of(EmbeddedGrid.start(OWN_WORKERS));
            return new JobGrid("local", own.get().uri(), own);
        }
        return join(lookup, network, null, err);
    }

    private static JobGrid join(GridLookup found, LookupOptions network, @Nullable String space, PrintWriter err)
            throws Exception {
        try (GridLookup lookup = found) {
            String named =
                    space != null ? space : network.node().map(NodeCard::space).orElse("");
            if (space != null || !named.isEmpty()) {
                return joined(lookup, named, null, err);
            } else if (!mayHaveOwnSpace(lookup.network())) {
                return joined(lookup, onlySpace(lookup), null, err);
            }
            ClosedAtExit<OwnSpace> own = ClosedAtExit.of(OwnSpace.start(network.network()));
            try {
                own.get().awaitRegistered(network.limit().longest());
                return joined(lookup, own.get().name(), own, err);
            } catch (Exception e) {
                own.stayIfExiting();
                own.close();
                throw e;
            }
        }
    }

    /** With keys, workers come to a host's space only, and only where other machines reach it. */
    private static boolean mayHaveOwnSpace(GridNetwork network) {
        Membership keys = Keys.ofProcess();
        return keys == null
                || network.areTrackersHere()
                || !network.isLoopback() && keys.member().roles().contains(Role.ADMIN);
    }

    private static String onlySpace(GridLookup lookup) throws InterruptedException {
        Map<Boolean, List<String>> byNode = lookup.members().stream()
                .map(FoundMember::info)
                .filter(info -> info.kind().equals(MemberInfo.SPACE))
                .collect(Collectors.partitioningBy(
                        info -> info.attributes().containsKey(NodeCard.ATTRIBUTE),
                        Collectors.mapping(MemberInfo::name, Collectors.toList())));
        List<String> names = byNode.getOrDefault(false, List.of());
        if (names.isEmpty() && !byNode.getOrDefault(true, List.of()).isEmpty()) {
            return lookup.awaitSpace(null).address().name();
        } else if (names.size() != 1) {
            throw Misuse.of("in a grid with keys a program uses a host's space: "
                    + (names.isEmpty()
                            ? "there is none yet"
                            : "name one of " + String.join(", ", names) + " with --space"));
        }
        return names.get(0);
    }

    private static JobGrid joined(GridLookup lookup, String name, @Nullable ClosedAtExit<?> own, PrintWriter err)
            throws InterruptedException {
        lookup.awaitSpace(name);
        if (lookup.workers().isEmpty()) {
            err.println(SAYING + "no worker is in the grid yet; waiting for one");
        }
        return new JobGrid(name, lookup.uri(name), own);
    }

    /** The space's name. */
    String space() {
        return space;
    }

    /** What {@code Grid.connect} takes. */
    String uri() {
        return uri;
    }

    /** As {@link ClosedAtExit#stayIfExiting}. */
    void stayIfExiting() throws InterruptedException {
        if (own != null) {
            own.stayIfExiting();
        }
    }

    @Override
    public void close() {
        if (own != null) {
            own.close();
        }
    }
}
