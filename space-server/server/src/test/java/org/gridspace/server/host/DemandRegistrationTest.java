package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that each kind of host publishes the demand of its space. */
class DemandRegistrationTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final long LONG = 600_000;

    private static TrackerServer tracker;
    private static GridNetwork network;
    private static GridDiscovery discovery;

    @BeforeAll
    static void startTracker() throws Exception {
        tracker = TrackerServer.start(TrackerConfig.loopback());
        network = GridNetwork.loopback(tracker.address());
        discovery = GridDiscovery.open(network);
    }

    @AfterAll
    static void stopTracker() {
        discovery.close();
        tracker.close();
    }

    /** Writes a job with queued tasks, of which the last contains the text "last task". */
    static void submit(SpaceHost host, int tasks) throws Exception {
        var spec = new JobSpecEntry();
        spec.job = UUID.randomUUID();
        try (SpaceClient client = SpaceClient.connect(host.address())) {
            client.write(spec, LONG).get();
            for (int i = 1; i <= tasks; i++) {
                QueuedTaskEntry task = QueuedTaskEntry.template(spec.job, i);
                task.queue = TaskQueues.OPEN;
                task.code = i == tasks ? "last task" : "";
                client.write(task, LONG).get();
            }
        }
    }

    static Optional<MemberInfo> registration(GridDiscovery in, String space) {
        return in.members().stream()
                .map(FoundMember::info)
                .filter(info ->
                        info.kind().equals(MemberInfo.SPACE) && info.name().equals(space))
                .findFirst();
    }

    private static SpaceDemand demandOf(String space) {
        MemberInfo info = await().atMost(PATIENCE)
                .until(() -> registration(discovery, space), Optional::isPresent)
                .orElseThrow();
        return SpaceDemand.of(info).orElseThrow();
    }

    @Test
    void inMemorySpace_whenTasksArrive_changesItsRegistration() throws Exception {
        try (SpaceHost host = SpaceHost.start(new SpaceHostConfig("memory", network, 0))) {
            assertThat(demandOf("memory")).isEqualTo(SpaceDemand.NONE);

            submit(host, 3);

            await().atMost(PATIENCE).until(() -> demandOf("memory").waiting() == 4);
        }
    }

    @Test
    void embeddedSpace_thatIsRegisteredLater_publishesItsDemand() throws Exception {
        SpaceServer server = SpaceServer.start(new SpaceServerConfig(
                "embedded", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard()));
        try (SpaceHost host = SpaceHost.adopt(server, network)) {
            submit(host, 3);

            await().atMost(PATIENCE).until(() -> demandOf("embedded").waiting() == 4);
        }
    }

    @Test
    void durableSpace_afterARestart_registersWithTheRecoveredTasks(@TempDir Path directory) throws Exception {
        var config = new SpaceHostConfig("durable", network, 0, false, StorageConfig.in(directory, Durability.FSYNC));
        try (SpaceHost host = SpaceHost.start(config)) {
            submit(host, 3);
        }

        try (SpaceHost host = SpaceHost.start(config)) {
            assertThat(host.awaitRegistered(PATIENCE)).isTrue();
            assertThat(demandOf("durable").waiting()).isEqualTo(4);
        }
    }
}
