package org.gridspace.benchmarks.peer;

import java.io.IOException;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.gridspace.benchmarks.process.ChildProcess;
import org.gridspace.benchmarks.process.JavaCommand;
import org.gridspace.benchmarks.process.Supervised;
import org.gridspace.benchmarks.process.TemporaryFolder;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.keys.CredentialsDirectory;
import org.gridspace.keys.Member;
import org.gridspace.keys.ProcessCredentials;
import org.gridspace.keys.Role;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.SpaceNameTakenException;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.tracker.authority.CertificateAuthority;
import org.gridspace.vocabulary.HostPort;

/**
 * Starts an in-memory Gridspace space with credentials. The space has a different address than its clients, so that all
 * traffic is encrypted.
 */
public final class TlsPeer implements BenchmarkPeer {
    private static final String SERVER_ADDRESS = "127.0.0.2";

    @Override
    public PeerName name() {
        return PeerName.TLS;
    }

    @Override
    public RunningServer start() throws IOException, InterruptedException {
        TemporaryFolder folder = TemporaryFolder.create("gridspace-bench-keys");
        var keys = new CredentialsDirectory(folder.path());
        String option = "-D" + ProcessCredentials.PROPERTY + "=" + folder.path();
        try {
            CertificateAuthority.create(
                    keys, new Member("bench", "bench", Set.of(Role.ADMIN), "bench"), Clock.systemUTC());
            ChildProcess server = ChildProcess.start(
                    name().text(),
                    JavaCommand.service(ServerLauncher.HEAP, option).run(Supervised.class, TlsPeer.class.getName()));
            ServerLauncher.awaitReady(server);
            return new RunningServer(
                    name(), server, "jini://" + keys.tracker().orElseThrow(), JavaCommand.own(option), folder::close);
        } catch (IOException | InterruptedException | RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    /** Runs the server process: a tracker and a space, using the credentials that the system property specifies. */
    public static void main(String[] args) throws IOException, SpaceNameTakenException {
        List<String> groups =
                List.of("gridspace-bench-" + ProcessHandle.current().pid());
        TrackerAddress tracker = TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, 0, 0, null, groups, false))
                .address();
        SpaceHost.start(
                new SpaceHostConfig("bench", new GridNetwork(List.of(tracker), groups, SERVER_ADDRESS, false), 0));
        ProcessCredentials.folder().orElseThrow().tracker(new HostPort(tracker.host(), tracker.port()));
    }
}
