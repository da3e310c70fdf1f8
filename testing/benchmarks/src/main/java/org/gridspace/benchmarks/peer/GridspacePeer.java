package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.util.stream.Stream;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.Supervised;

/** Starts an in-memory Gridspace space for a benchmark. */
public final class GridspacePeer implements BenchmarkPeer {
    private final PeerName name;
    private final String[] options;

    /** @param options further options for the server's JVM */
    public GridspacePeer(PeerName name, String... options) {
        this.name = name;
        this.options = Stream.concat(Stream.of(ServerLauncher.HEAP), Stream.of(options))
                .toArray(String[]::new);
    }

    @Override
    public PeerName name() {
        return name;
    }

    @Override
    public RunningServer start() throws IOException, InterruptedException {
        return ServerLauncher.startWithTracker(
                name(),
                tracker -> JavaCommand.service(options).run(Supervised.class, GridspaceServer.class.getName(), tracker),
                JavaCommand.own());
    }
}
