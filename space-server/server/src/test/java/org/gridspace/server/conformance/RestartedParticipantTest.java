package org.gridspace.server.conformance;

import static java.util.concurrent.TimeUnit.SECONDS;
import static net.jini.core.transaction.server.TransactionConstants.COMMITTED;
import static net.jini.core.transaction.server.TransactionConstants.PREPARED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.rmi.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import net.jini.core.transaction.server.ServerTransaction;
import net.jini.core.transaction.server.TransactionParticipant;
import org.gridspace.client.RememberedLog;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.JeriReference;
import org.gridspace.keys.Identity;
import org.gridspace.server.contract.Note;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.server.transaction.ParticipantAddressStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that transaction managers can complete their prepared transactions after a space restarts. */
class RestartedParticipantTest {
    private static final long MINUTE = 60_000;

    private final UUID id = UUID.randomUUID();
    private final List<RememberedLog.Entry> log = RememberedLog.nothing();
    private final ParticipantAddressStore place = new ParticipantAddressStore() {
        private volatile @Nullable String kept;

        @Override
        public @Nullable String load() {
            return kept;
        }

        @Override
        public void save(String newPlace) {
            kept = newPlace;
        }
    };
    private HandMadeManager manager;
    private HandMadeManager otherManager;
    private SpaceServer server;
    private RemoteSpace space;

    @BeforeEach
    void start() throws Exception {
        manager = new HandMadeManager();
        otherManager = new HandMadeManager();
        serve();
    }

    private void serve() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig(
                        "kept",
                        "127.0.0.1",
                        0,
                        id,
                        ConnectionLimits.standard(),
                        false,
                        null,
                        place,
                        Identity.ANONYMOUS),
                (replica, thread, port) -> new RememberedLog(log, replica, port, FeatureLevel.NEWEST),
                LeadershipListener.NONE);
        space = new RemoteSpace(server.address());
    }

    private void end() throws Exception {
        space.client().close();
        server.close();
    }

    @AfterEach
    void stop() throws Exception {
        end();
        manager.close();
        otherManager.close();
    }

    private static TransactionParticipant prepared(RemoteSpace space, HandMadeManager manager, int number)
            throws Exception {
        ServerTransaction transaction = manager.begin();
        space.write(new Note("a", number), transaction, MINUTE);
        TransactionParticipant participant = manager.only().participant();
        assertThat(participant.prepare(manager.stub(), transaction.id)).isEqualTo(PREPARED);
        return participant;
    }

    /** Commits as a manager does: retries while the connection is refused, but not after any other failure. */
    static void commit(TransactionParticipant participant, HandMadeManager manager, long transaction) {
        await().atMost(20, SECONDS).until(() -> {
            try {
                participant.commit(manager.stub(), transaction);
                return true;
            } catch (ConnectException e) {
                return false;
            }
        });
    }

    private static void commit(HandMadeManager manager) {
        commit(manager.only().participant(), manager, manager.only().id());
    }

    @Test
    void promise_spaceStartedAgain_managersReachTheirParticipants() throws Exception {
        prepared(space, manager, 1);
        prepared(space, otherManager, 2);
        end();
        serve();
        commit(otherManager);
        assertThat(space.read(new Note("a", 2), null, 0)).isNotNull();
        assertThat(space.read(new Note("a", 1), null, 0)).isNull();
        commit(manager);
        assertThat(space.read(new Note("a", 1), null, 0)).isNotNull();
    }

    @Test
    void join_spaceStartedAgain_isTheSameParticipantWithAnotherCrashCount() throws Exception {
        space.write(new Note("a", 1), manager.begin(), MINUTE);
        end();
        serve();
        space.write(new Note("a", 2), manager.begin(), MINUTE);
        HandMadeManager.Joined before = manager.joined().get(0);
        HandMadeManager.Joined after = manager.joined().get(1);
        assertThat(after.participant()).isEqualTo(before.participant());
        assertThat(after.crashCount()).isGreaterThan(before.crashCount());
    }

    /** Occupies the port, with retries because it may briefly be the local port of another connection. */
    private static ServerSocket taken(int port) {
        return await().atMost(Duration.ofMinutes(2))
                .ignoreExceptionsInstanceOf(BindException.class)
                .until(() -> new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1")), Objects::nonNull);
    }

    @Test
    void promise_portTakenMeanwhile_spaceAsks() throws Exception {
        String reference = JeriReference.of(prepared(space, manager, 1));
        int port = Integer.parseInt(reference.substring(reference.indexOf(':') + 1, reference.indexOf('/')));
        end();
        try (ServerSocket other = taken(port)) {
            assertThat(other.isBound()).isTrue();
            serve();
            manager.joined().forEach(each -> manager.say(new ServerTransaction(manager.stub(), each.id()), COMMITTED));
            assertThat(space.take(new Note("a", 1), null, MINUTE)).isNotNull();
        }
    }
}
