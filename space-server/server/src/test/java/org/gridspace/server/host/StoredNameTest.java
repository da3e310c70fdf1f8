package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests when a data directory accepts another name for its space. */
class StoredNameTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String PROVISIONAL = "elm";

    @TempDir
    private Path folder;

    private TrackerServer tracker;

    @BeforeEach
    void startTracker() throws Exception {
        tracker = TrackerServer.start(TrackerConfig.loopback());
    }

    @AfterEach
    void stopTracker() {
        tracker.close();
    }

    private SpaceHost start(String name, String directory, int replicas) throws Exception {
        var storage = new StorageConfig(
                folder.resolve(directory),
                Durability.ASYNC,
                replicas,
                StorageConfig.REPLACE_AFTER,
                false,
                PROVISIONAL,
                false);
        SpaceHost host =
                SpaceHost.start(new SpaceHostConfig(name, GridNetwork.loopback(tracker.address()), 0, false, storage));
        assertThat(host.awaitRegistered(PATIENCE)).isTrue();
        return host;
    }

    /** Returns the ID of the space after a start and a stop. */
    private UUID serve(String name) throws Exception {
        try (SpaceHost host = start(name, "data", 1)) {
            return host.address().spaceId();
        }
    }

    @Test
    void start_refusedForATakenName_leavesTheDirectoryOpenToOtherNames() throws Exception {
        try (SpaceHost rival = start("shop", "rival", 1)) {
            String taken = rival.address().name();
            assertThatThrownBy(() -> serve(taken)).isInstanceOf(SpaceNameTakenException.class);
            UUID id = serve(PROVISIONAL);

            assertThatThrownBy(() -> serve(taken)).isInstanceOf(SpaceNameTakenException.class);
            assertThat(serve(PROVISIONAL)).isEqualTo(id);
        }
    }

    @Test
    void provisionalName_ofASpaceWithOneReplica_isReplacedOnce() throws Exception {
        UUID id = serve(PROVISIONAL);

        assertThat(serve("shop")).isEqualTo(id);
        assertThatThrownBy(() -> serve("other")).hasMessageContaining("stores the space shop, not other");
    }

    @Test
    void provisionalName_ofAReplicatedSpace_stays() throws Exception {
        try (SpaceHost second = start("second", "second", 1);
                SpaceHost third = start("third", "third", 1)) {
            try (SpaceHost first = start(PROVISIONAL, "data", 3)) {
                first.awaitReplicas();
                await().atMost(PATIENCE).until(() -> first.otherReplicaHosts().size() == 2);
            }

            assertThatThrownBy(() -> serve("shop")).hasMessageContaining("stores the space elm, not shop");
            Files.move(folder.resolve("data/groups"), folder.resolve("lost"));
            assertThatThrownBy(() -> serve("shop")).hasMessageContaining("stores the space elm, not shop");
            assertThat(second.localReplicas())
                    .hasSameSizeAs(third.localReplicas())
                    .hasSize(2);
        }
    }
}
