package org.gridspace.console.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.viewer.GridSpaces;
import org.jspecify.annotations.Nullable;

/** A look at the grid by a one-shot command. What isn't found in time ends the command with 4. Confined to one thread. */
final class GridLookup implements AutoCloseable {
    private final GridNetwork network;
    private final GridSearch search;
    private final WaitLimit limit;

    private GridLookup(GridNetwork network, GridSearch search, WaitLimit limit) {
        this.network = network;
        this.search = search;
        this.limit = limit;
    }

    /** Finds a tracker; says so on {@code err} if that takes a while. */
    static GridLookup open(GridNetwork network, WaitLimit limit, PrintWriter err) throws InterruptedException {
        var found = LongWait.begun(err, "a tracker to answer " + GridSearch.where(network));
        try {
            return new GridLookup(network, GridSearch.open(network, limit), limit);
        } finally {
            found.complete(null);
        }
    }

    /** How long it waits for whom. */
    WaitLimit limit() {
        return limit;
    }

    /** Where it looks. */
    GridNetwork network() {
        return network;
    }

    /** The spaces that are registered. */
    List<FoundSpace> spaces() throws InterruptedException {
        return search.spaces();
    }

    /** Everybody who is registered, the trackers included. */
    List<FoundMember> members() throws InterruptedException {
        return search.members();
    }

    /** The workers that are registered. */
    List<FoundMember> workers() throws InterruptedException {
        return members().stream()
                .filter(member -> member.info().kind().equals(MemberInfo.WORKER))
                .toList();
    }

    /** The address by which programs join the space {@code name}. */
    String uri(String name) {
        return search.uri(name);
    }

    /** The living space {@code name}; with null, the only one. */
    FoundSpace awaitSpace(@Nullable String name) throws InterruptedException {
        return search.space(name);
    }

    /** A session with the space {@code name}. */
    SpaceClient connect(String name) throws IOException, InterruptedException {
        return SpaceClient.connect(awaitSpace(name).address());
    }

    /** The spaces as the console sees them, found by the same search; closed with this. */
    GridSpaces sighted() {
        return new GridSpaces(search.discovery(), limit);
    }

    @Override
    public void close() {
        search.close();
    }
}
