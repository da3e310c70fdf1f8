package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.process.FreePorts;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.benchmarks.process.TemporaryFolder;
import org.gridspace.benchmarks.raft.BareRaftServer;
import org.gridspace.discovery.GridNetwork;

/**
 * Starts three servers of the Raft library that Gridspace uses for replication, without running a space on them. The
 * servers force each message to disk, and the benchmark uses the library's own client.
 */
public final class BareRaftPeer implements BenchmarkPeer {
    private static final int REPLICAS = 3;

    @Override
    public PeerName name() {
        return PeerName.RAFT;
    }

    @Override
    public RunningServer start() throws IOException, InterruptedException {
        String ports = FreePorts.find(REPLICAS).stream().map(String::valueOf).collect(Collectors.joining(","));
        TemporaryFolder folder = TemporaryFolder.create("gridspace-bench-raft");
        List<ChildProcess> servers = new ArrayList<>();
        Runnable end = () -> {
            servers.forEach(ChildProcess::close);
            folder.close();
        };
        try {
            for (int i = 0; i < REPLICAS; i++) {
                String number = String.valueOf(i);
                servers.add(ChildProcess.start(
                        name().text() + " " + number,
                        JavaCommand.own(ServerLauncher.HEAP)
                                .run(
                                        Supervised.class,
                                        BareRaftServer.class.getName(),
                                        ports,
                                        number,
                                        folder.path().resolve(number).toString())));
            }
            for (ChildProcess server : servers) {
                ServerLauncher.awaitReady(server);
            }
            return new RunningServer(
                    name(), null, "raft://" + GridNetwork.LOOPBACK + "/" + ports, JavaCommand.own(), end);
        } catch (IOException | InterruptedException | RuntimeException e) {
            end.run();
            throw e;
        }
    }
}
