package org.gridspace.cli.command;

import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceControl;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.FoundSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.JeriReference;
import org.gridspace.discovery.MemberQuery;
import org.gridspace.discovery.StoredSpaces;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.jeri.SilenceLimit;
import org.gridspace.server.host.BackupDownloader;
import org.gridspace.webui.GridSpaceDirectory;
import org.jspecify.annotations.Nullable;

/**
 * Finds the trackers, spaces and members of a grid for a short-lived command. A lookup that times out fails the command
 * with exit code 4. Confined to one thread.
 */
public final class TrackerLookup implements GridLookup {
    private final GridNetwork network;
    private final GridSearch search;
    private final WaitLimit limit;

    private TrackerLookup(GridNetwork network, GridSearch search, WaitLimit limit) {
        this.network = network;
        this.search = search;
        this.limit = limit;
    }

    /** Finds a tracker, printing a notice to {@code err} if that takes long. */
    public static TrackerLookup open(GridNetwork network, WaitLimit limit, PrintWriter err)
            throws InterruptedException {
        var found = SlowWaitNotice.schedule(err, "a tracker to answer " + GridSearch.where(network));
        try {
            return new TrackerLookup(network, GridSearch.open(network, limit), limit);
        } finally {
            found.complete(null);
        }
    }

    /** See {@link GridSearch#awaitAllTrackers}. */
    public void awaitAllTrackers() throws InterruptedException {
        search.awaitAllTrackers();
    }

    /** Returns the lookup timeouts. */
    public WaitLimit limit() {
        return limit;
    }

    /** Returns the network that is searched. */
    public GridNetwork network() {
        return network;
    }

    @Override
    public List<FoundSpace> spaces() throws InterruptedException {
        return search.spaces();
    }

    /** Returns all registered members, including the trackers. */
    public List<FoundMember> members() throws InterruptedException {
        return search.members();
    }

    /** Returns the registered members that a query selects. */
    public List<FoundMember> members(MemberQuery query) throws InterruptedException {
        return search.members(query);
    }

    @Override
    public List<FoundMember> workers() throws InterruptedException {
        return members(MemberQuery.WORKERS);
    }

    /** Returns the spaces on disk that the trackers remember. */
    public StoredSpaces storedSpaces() {
        return search.discovery().storedSpaces();
    }

    /** Returns the URI with which programs connect to the space {@code name}. */
    public String uri(String name) {
        return search.uri(name);
    }

    @Override
    public FoundSpace awaitSpace(@Nullable String name) throws InterruptedException {
        return search.space(name);
    }

    @Override
    public SpaceClient connect(String name) throws IOException, InterruptedException {
        return SpaceClient.connect(awaitSpace(name).address(), network.identity());
    }

    @Override
    public SpaceControl host(String name, SilenceLimit silence) throws InterruptedException {
        return host(awaitSpace(name).address().spaceId(), silence)
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.FAILED, "the trackers list no leader of '" + name + "' at present; try again"));
    }

    /** Returns the administrative interface of a space's leader, if the trackers list one. */
    public Optional<SpaceControl> host(UUID space, SilenceLimit silence) throws InterruptedException {
        return BackupDownloader.among(members(), space)
                .map(text ->
                        JeriReference.to(text, SpaceControl.class, network().identity(), silence));
    }

    @Override
    public GridSpaceDirectory consoleSpaces() {
        return new GridSpaceDirectory(search.discovery(), limit, network().insecureNetwork());
    }

    @Override
    public void close() {
        search.close();
    }
}
