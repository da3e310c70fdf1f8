package org.gridspace.viewer.local;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.gridspace.client.SpaceAddress;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.keys.Identity;
import org.gridspace.viewer.model.GridWorker;
import org.gridspace.viewer.model.SpaceDirectory;
import org.gridspace.viewer.model.SpaceOverview;

/**
 * Provides the space and the workers of a grid in this process. It needs no tracker, which would tell every user of the
 * machine where the space is. Thread-safe.
 */
record LocalSpaceDirectory(SpaceAddress space, Identity identity, Supplier<List<MemberInfo>> members)
        implements SpaceDirectory {
    @Override
    public List<String> names() {
        return List.of(space.name());
    }

    @Override
    public SpaceClient connect(String name) throws IOException {
        return SpaceClient.connect(space, identity);
    }

    @Override
    public List<SpaceOverview.Host> hosts(String name) {
        return List.of();
    }

    @Override
    public List<GridWorker> workers() {
        return members.get().stream().map(GridWorker::of).toList();
    }

    @Override
    public String commandOptions() {
        return "";
    }

    @Override
    public void close() {}
}
