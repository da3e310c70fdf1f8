package org.gridspace.server.conformance;

import static net.jini.core.transaction.server.TransactionConstants.PREPARED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import net.jini.core.transaction.server.ServerTransaction;
import net.jini.core.transaction.server.TransactionParticipant;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.server.contract.Note;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.server.host.StorageConfig;
import org.gridspace.server.replication.Durability;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the scenario of {@link RestartedParticipantTest} with a host that has a data directory. */
class RestartedHostTest {
    private static final long MINUTE = 60_000;

    @TempDir
    private Path directory;

    @Test
    void promise_hostStartedAgain_managerReachesItsParticipant() throws Exception {
        try (TrackerServer tracker = TrackerServer.start(TrackerConfig.loopback());
                var manager = new HandMadeManager()) {
            var config = new SpaceHostConfig(
                    "kept",
                    GridNetwork.loopback(tracker.address()),
                    0,
                    false,
                    StorageConfig.in(directory, Durability.FSYNC));
            ServerTransaction transaction = manager.begin();
            try (SpaceHost host = SpaceHost.start(config)) {
                new RemoteSpace(host.address()).write(new Note("a", 1), transaction, MINUTE);
                int vote = manager.only().participant().prepare(manager.stub(), transaction.id);
                assertThat(vote).isEqualTo(PREPARED);
            }
            try (SpaceHost host = SpaceHost.start(config)) {
                var space = new RemoteSpace(host.address());
                assertThat(space.read(new Note("a", 1), null, 0)).isNull();
                TransactionParticipant participant = manager.only().participant();
                RestartedParticipantTest.commit(participant, manager, transaction.id);
                assertThat(space.read(new Note("a", 1), null, 0)).isNotNull();
                space.client().close();
            }
        }
    }
}
