package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jini.lookup.entry.Name;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.server.replication.Durability;
import org.gridspace.testkit.LiveDirectoryReader;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests hosts that restart while they store a replica of another host's space. */
class RestartedReplicaTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    private final Map<String, SpaceHost> hosts = new HashMap<>();
    private final TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());

    RestartedReplicaTest() throws IOException {}

    @AfterEach
    void stopAll() {
        hosts.values().forEach(SpaceHost::close);
        tracker.close();
    }

    private SpaceHost start(String name, int replicas) throws Exception {
        var storage =
                new StorageConfig(directory.resolve(name), Durability.FSYNC, replicas, StorageConfig.REPLACE_AFTER);
        hosts.put(
                name,
                SpaceHost.start(new SpaceHostConfig(name, GridNetwork.loopback(tracker.address()), 0, false, storage)));
        return hosts.get(name);
    }

    private boolean logContains(String host, String text) throws IOException {
        for (Path file : LiveDirectoryReader.files(directory.resolve(host))) {
            if (file.getFileName().toString().startsWith("log_")
                    && Files.readString(file, StandardCharsets.ISO_8859_1).contains(text)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void start_ofEachFollowerInTurn_returnsOnlyWhenItHasTheWritesThatItMissed() throws Exception {
        List<String> followers = List.of("second", "third");
        for (String follower : followers) {
            start(follower, 1);
        }
        SpaceHost leader = start("trio", 3);
        await().atMost(SOON).until(() -> leader.otherReplicaHosts().size() == 2);
        var space = new RemoteSpace(leader.address());
        space.write(new Name("seen by all"), null, Long.MAX_VALUE);
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> logContains("second", "seen by all") && logContains("third", "seen by all"));

        for (String follower : followers) {
            hosts.get(follower).close();
            space.write(new Name("missed by " + follower), null, Long.MAX_VALUE);

            start(follower, 1);

            assertThat(logContains(follower, "missed by " + follower)).isTrue();
        }
    }

    @Test
    void awaitReplicas_ofHostsThatStartInTurn_returnsWithTheReplicasThatCanBeHad() throws Exception {
        SpaceHost first = start("first", 3);
        first.awaitReplicas();
        start("second", 1).awaitReplicas();
        await().atMost(SOON).until(() -> first.otherReplicaHosts().size() == 1); // a majority of three

        SpaceHost third = start("third", 3);
        third.awaitReplicas();

        assertThat(first.otherReplicaHosts()).hasSize(2);
        assertThat(third.otherReplicaHosts()).hasSize(2);
        hosts.remove("first").close();
        try (GridDiscovery discovery = GridDiscovery.open(GridNetwork.loopback(tracker.address()))) {
            await().atMost(SOON)
                    .until(() -> DemandRegistrationTest.registration(discovery, "first")
                            .filter(space -> !space.address()
                                    .endsWith(":" + first.address().port()))
                            .isPresent());
        }
    }

    @Test
    void demand_afterTheLeaderHasStopped_isPublishedByTheNextLeader() throws Exception {
        start("second", 1);
        start("third", 1);
        SpaceHost leader = start("trio", 3);
        await().atMost(SOON).until(() -> leader.otherReplicaHosts().size() == 2);
        DemandRegistrationTest.submit(leader, 3);
        await().atMost(SOON)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> logContains("second", "last task") && logContains("third", "last task"));

        hosts.remove("trio").close();

        try (GridDiscovery discovery = GridDiscovery.open(GridNetwork.loopback(tracker.address()))) {
            await().atMost(SOON)
                    .until(() -> DemandRegistrationTest.registration(discovery, "trio")
                            .filter(space -> !space.address()
                                    .endsWith(":" + leader.address().port()))
                            .flatMap(SpaceDemand::of)
                            .filter(demand -> demand.waiting() == 4)
                            .isPresent());
        }
    }
}
