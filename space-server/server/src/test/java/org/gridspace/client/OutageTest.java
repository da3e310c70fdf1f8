package org.gridspace.client;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Set;
import java.util.UUID;
import net.jini.core.lease.Lease;
import org.gridspace.client.session.ClientConfig;
import org.gridspace.code.SharedValues;
import org.gridspace.failure.SessionLost;
import org.gridspace.keys.Identity;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.vocabulary.heap.HeapId;
import org.gridspace.vocabulary.heap.HeapStep;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests persistent spaces that are down for longer than their clients' session leases. A client that is still running
 * keeps what it has received.
 */
class OutageTest {
    /** Configures a short session lease and no standalone acknowledgements. */
    private static final ClientConfig MUTE = new ClientConfig(3_000, 600_000, 5_000, 600_000);

    private final UUID id = UUID.randomUUID();
    private final List<RememberedLog.Entry> log = RememberedLog.nothing();
    private SpaceServer server;

    @BeforeEach
    void start() throws Exception {
        start(0);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void start(int port) throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("away", "127.0.0.1", port, id, ConnectionLimits.standard()),
                (replica, thread, at) -> new RememberedLog(log, replica, at, FeatureLevel.NEWEST),
                LeadershipListener.NONE);
    }

    /** Stops the server until the client reports that its session is lost, then restarts it. */
    private void beAwayFor(PendingMatch<Marker> blocked) throws Exception {
        int port = server.address().port();
        server.close();
        assertThatThrownBy(() -> blocked.future().get(30, SECONDS)).hasCauseInstanceOf(SessionLost.class);
        start(port);
    }

    private boolean isThereWithinALease(Marker template) throws Exception {
        try (SpaceClient other = SpaceClient.connect(server.address())) {
            return other.take(template, MUTE.leaseMillis() * 3 / 2)
                    .future()
                    .get(30, SECONDS)
                    .isPresent();
        }
    }

    /** Tries to enter a monitor. Returns its token, or 0 if the monitor was not acquired. */
    private long enter(SpaceClient client, long timeoutMillis) {
        var calls = new HeapCalls(() -> client, new SharedValues(Set.of(), OutageTest.class.getClassLoader()));
        var enter = new HeapStep.Enter(1, timeoutMillis);
        return calls.step(new HeapStep(
                        HeapId.of(id), 60_000, 0, List.of(), List.of(), List.of(), List.of(), enter, List.of()))
                .token();
    }

    @Test
    void take_spaceAwayForLongerThanItsSession_staysTaken() throws Exception {
        try (SpaceClient client = SpaceClient.connect(server.address(), MUTE, Identity.ANONYMOUS)) {
            client.write(new Marker("job", 1), Lease.FOREVER).get();
            PendingMatch<Marker> blocked = client.take(new Marker("other", null), Long.MAX_VALUE);
            assertThat(client.take(new Marker("job", null), 0).future().get()).isPresent();
            beAwayFor(blocked);
            assertThat(isThereWithinALease(new Marker("job", null))).isFalse();
        }
    }

    /**
     * Otherwise the space would give the old session a full new lease, and the monitor would be blocked for that long.
     */
    @Test
    void monitor_spaceAwayForLongerThanItsSession_isFreeBeforeThatSessionsLeaseIsOver() throws Exception {
        var config = new ClientConfig(8_000, 600_000, 5_000, 600_000);
        try (SpaceClient client = SpaceClient.connect(server.address(), config, Identity.ANONYMOUS)) {
            assertThat(enter(client, 0)).isPositive();
            PendingMatch<Marker> blocked = client.read(new Marker("other", null), Long.MAX_VALUE);
            beAwayFor(blocked);
            assertThat(enter(client, config.leaseMillis() * 3 / 4)).isPositive();
        }
    }

    @Test
    void take_spaceInMemoryThatIsGone_isntLookedForAnyMore() throws Exception {
        try (SpaceServer memory = SpaceServer.start(
                        new SpaceServerConfig("gone", "127.0.0.1", 0, id, ConnectionLimits.standard()));
                var way = new CuttingProxy(memory.address(), 1, 0);
                SpaceClient client = SpaceClient.connect(way.address(), MUTE, Identity.ANONYMOUS)) {
            client.write(new Marker("job", 1), Lease.FOREVER).get();
            PendingMatch<Marker> blocked = client.take(new Marker("other", null), Long.MAX_VALUE);
            assertThat(client.take(new Marker("job", null), 0).future().get()).isPresent();
            way.close();
            assertThatThrownBy(() -> blocked.future().get(30, SECONDS)).hasCauseInstanceOf(SessionLost.class);
            await().atMost(30, SECONDS)
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().equals("gridspace-client-gone")));
        }
    }

    @Test
    void take_clientClosedWhileSpaceIsAway_staysTaken() throws Exception {
        SpaceClient client = SpaceClient.connect(server.address(), MUTE, Identity.ANONYMOUS);
        client.write(new Marker("job", 1), Lease.FOREVER).get();
        assertThat(client.take(new Marker("job", null), 0).future().get()).isPresent();
        int port = server.address().port();
        server.close();
        client.close();
        start(port);
        assertThat(isThereWithinALease(new Marker("job", null))).isFalse();
    }
}
