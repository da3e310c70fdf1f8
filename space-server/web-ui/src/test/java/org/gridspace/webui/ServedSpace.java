package org.gridspace.webui;

import java.io.IOException;
import java.util.List;
import org.gridspace.admin.job.GridWorker;
import org.gridspace.admin.space.SpaceDirectory;
import org.gridspace.admin.space.SpaceOverview;
import org.gridspace.admin.space.SpaceReplicas;
import org.gridspace.client.SpaceClient;
import org.gridspace.server.net.SpaceServer;

/**
 * A space directory with a single test space and a simulated grid around it.
 *
 * @param server the server of the space
 * @param hosts the hosts to report as replica hosts of the space
 * @param workers the workers to report as available for its tasks
 */
public record ServedSpace(SpaceServer server, List<SpaceOverview.Host> hosts, List<GridWorker> workers)
        implements SpaceDirectory {
    /** Creates a directory without hosts or workers. */
    public ServedSpace(SpaceServer server) {
        this(server, List.of(), List.of());
    }

    @Override
    public List<String> names() {
        return List.of(server.address().name());
    }

    @Override
    public SpaceClient connect(String name) throws IOException {
        return SpaceClient.connect(server.address());
    }

    @Override
    public SpaceReplicas replicas(String name) {
        return new SpaceReplicas(hosts, 0);
    }

    @Override
    public String commandOptions() {
        return "--tracker 127.0.0.1:1";
    }

    @Override
    public void close() {}
}
