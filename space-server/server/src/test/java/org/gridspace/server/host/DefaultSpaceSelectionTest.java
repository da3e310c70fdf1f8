package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.UUID;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;

/** Tests which space a client gets if it names none. */
class DefaultSpaceSelectionTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void search_besideTheTemporarySpaceOfAProgram_selectsTheOtherSpace() throws Exception {
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback())) {
            GridNetwork network = GridNetwork.loopback(tracker.address());
            try (SpaceHost temporary = SpaceHost.start(new SpaceHostConfig("run-" + UUID.randomUUID(), network, 0));
                    SpaceHost shop = SpaceHost.start(new SpaceHostConfig("shop", network, 0));
                    GridSearch search = GridSearch.open(network, new WaitLimit(PATIENCE, PATIENCE, PATIENCE))) {
                assertThat(temporary.awaitRegistered(PATIENCE)).isTrue();
                assertThat(shop.awaitRegistered(PATIENCE)).isTrue();

                assertThat(search.space(null).address().name()).isEqualTo("shop");
            }
        }
    }
}
