package org.gridspace.benchmarks.peer;

import java.io.IOException;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.Supervised;

/** Starts an in-memory Gridspace space for a benchmark. */
public final class GridspacePeer implements BenchmarkPeer {
    @Override
    public PeerName name() {
        return PeerName.GRIDSPACE;
    }

    @Override
    public RunningServer start() throws IOException, InterruptedException {
        return ServerLauncher.startWithTracker(
                name(),
                tracker -> JavaCommand.service(ServerLauncher.HEAP)
                        .run(Supervised.class, GridspaceServer.class.getName(), tracker),
                JavaCommand.own());
    }
}
