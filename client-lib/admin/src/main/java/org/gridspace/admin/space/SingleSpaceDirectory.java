package org.gridspace.admin.space;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.keys.Identity;

/** Provides a single space with a known address, even before the space is registered with a tracker. Thread-safe. */
public final class SingleSpaceDirectory implements SpaceDirectory {
    private final SpaceAddress address;
    private final Identity identity;
    private final MemberDirectory grid;

    /**
     * Creates a directory for the space at the given address.
     *
     * @param grid provides the hosts and workers; it is closed together with this directory
     */
    public SingleSpaceDirectory(SpaceAddress address, Identity identity, MemberDirectory grid) {
        this.identity = identity;
        this.address = address;
        this.grid = grid;
    }

    @Override
    public List<String> names() {
        return List.of(address.name());
    }

    @Override
    public SpaceClient connect(String name) throws IOException {
        return SpaceClient.connect(address, identity);
    }

    @Override
    public SpaceReplicas replicas(String name) {
        return grid.replicas(name);
    }

    @Override
    public List<GridWorker> workers() {
        return grid.workers();
    }

    @Override
    public List<Finding> problems() {
        return grid.problems();
    }

    @Override
    public boolean isCurrent() {
        return grid.isCurrent();
    }

    @Override
    public String commandOptions() {
        return grid.commandOptions();
    }

    @Override
    public void announce(String member, String address, Map<String, String> attributes) {
        var all = new HashMap<>(attributes);
        all.put(ONLY_SPACE, this.address.name());
        grid.announce(member, address, all);
    }

    @Override
    public void close() {
        grid.close();
    }
}
