package org.gridspace.viewer;

import java.io.IOException;
import java.util.List;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.viewer.sight.GridWorker;
import org.gridspace.viewer.sight.Overview;
import org.gridspace.viewer.sight.Spaces;

/** A single space, whose address is known: it's there before any tracker knows of it. Thread-safe. */
public final class OneSpace implements Spaces {
    private final SpaceAddress address;
    private final Spaces grid;

    /**
     * That one.
     *
     * @param grid where its hosts are asked for; closed with this
     */
    public OneSpace(SpaceAddress address, Spaces grid) {
        this.address = address;
        this.grid = grid;
    }

    @Override
    public List<String> names() {
        return List.of(address.name());
    }

    @Override
    public SpaceClient connect(String name) throws IOException {
        return SpaceClient.connect(address);
    }

    @Override
    public List<Overview.Host> hosts(String name) {
        return grid.hosts(name);
    }

    @Override
    public List<GridWorker> workers() {
        return grid.workers();
    }

    @Override
    public String commandOptions() {
        return grid.commandOptions();
    }

    @Override
    public void announce(String member, String address) {
        grid.announce(member, address);
    }

    @Override
    public void close() {
        grid.close();
    }
}
