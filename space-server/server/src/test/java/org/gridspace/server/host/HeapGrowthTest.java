package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.keys.Identity;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the figure from which the console tells when a heap will be full. */
class HeapGrowthTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    record Page(byte[] data) {}

    private static long stored(SpaceClient client) {
        return client.queries()
                .look(new Question.Room(), Answer.Room.class)
                .join()
                .stored();
    }

    @Test
    void durableSpace_countsItsSmallEntries_butNotItsFirstLargeOnes(@TempDir Path folder) throws Exception {
        var storage = new StorageConfig(folder, Durability.ASYNC, 1, StorageConfig.REPLACE_AFTER);
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                SpaceHost host = SpaceHost.start(new SpaceHostConfig(
                        "docs", GridNetwork.loopback(Identity.ANONYMOUS, tracker.address()), 0, false, storage));
                SpaceClient client = SpaceClient.connect(host.address(), Identity.ANONYMOUS)) {
            TypedSpace space = SpaceClients.typed(client);
            space.writeAll(Collections.nCopies(20, new Page(new byte[100_000])), TypedSpace.FOREVER);
            assertThat(stored(client)).isLessThan(100_000);

            space.writeAll(Collections.nCopies(1_000, new Page(new byte[500])), TypedSpace.FOREVER);

            assertThat(stored(client)).isBetween(500_000L, 1_000_000L);
        }
    }
}
