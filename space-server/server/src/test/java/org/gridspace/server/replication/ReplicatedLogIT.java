package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.SnapshotStore;
import org.gridspace.server.replication.log.RatisLog;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a space that is replicated on three hosts, all in one process. */
class ReplicatedLogIT {
    private static final UnaryOperator<RaftHostConfig> PLAIN = config -> config;
    private static final UnaryOperator<RaftHostConfig> SMALL_LOG = config -> config.snapshotLogBytes(20_000);

    private final UUID space = UUID.randomUUID();
    private final List<Place> places = new ArrayList<>();

    @TempDir
    private Path directory;

    private Place founder(UnaryOperator<RaftHostConfig> config) throws IOException {
        return founder(directory.resolve("0"), config);
    }

    private Place founder(Path data, UnaryOperator<RaftHostConfig> config) throws IOException {
        Place founder = Place.founded(data, space, config);
        places.add(founder);
        return founder;
    }

    private Place newcomer(UnaryOperator<RaftHostConfig> config) throws IOException {
        return newcomer(directory.resolve(Integer.toString(places.size())), config);
    }

    private Place newcomer(Path data, UnaryOperator<RaftHostConfig> config) throws IOException {
        Place place = Place.open(data, config);
        places.add(place);
        return place;
    }

    private void three(UnaryOperator<RaftHostConfig> config) throws IOException {
        Place founder = founder(config);
        for (int i = 0; i < 2; i++) {
            founder.host().members().add(space, newcomer(config).peer());
        }
    }

    private Place place(int i) {
        return places.get(i);
    }

    @AfterEach
    void closeAll() {
        places.forEach(Place::close);
    }

    @Test
    void submit_threeReplicas_applyTheSame() throws Exception {
        three(PLAIN);
        place(0).submitAll(1, 2000, 50);
        place(0).submit(Journal.command(2001, 5 << 20)).join();

        place(1).awaitCount(2001);
        place(2).awaitCount(2001);
        assertThat(place(0).journal().numbers()).isEqualTo(Place.upTo(2001));
        assertThat(place(1).journal().everything()).isEqualTo(place(0).journal().everything());
        assertThat(place(2).journal().everything()).isEqualTo(place(0).journal().everything());
        assertThat(place(0).journal().told()).containsExactly("leads");
        assertThat(place(1).journal().isLeading()).isFalse();
    }

    /** Falls back to the IPv4 loopback address if IPv6 is not available. */
    @Test
    void submit_hostsAtIpv6Addresses_applyTheSame() throws Exception {
        String address = NetworkInterface.getByInetAddress(InetAddress.getByName("::1")) == null ? "127.0.0.1" : "::1";
        three(config -> config.at(address, 0));
        place(0).submitAll(1, 10, 0);

        place(1).awaitCount(10);
        place(2).awaitCount(10);
        assertThat(place(2).journal().everything()).isEqualTo(place(0).journal().everything());
    }

    @Test
    void members_threeReplicas_areKnownEverywhereWithTheirLeader() throws Exception {
        three(PLAIN);
        for (Place place : places) {
            await().atMost(Place.SOON)
                    .until(() -> place.journal().members().size() == 3
                            && place.journal().members().stream().anyMatch(CommandLog.Member::leads));
        }
        assertThat(place(0).host().members().of(space))
                .hasSize(2)
                .allMatch(FollowerStatus::votes)
                .allMatch(view -> view.silentMillis() < 30_000);
    }

    @Test
    void confirm_majorityReachable_isDone_otherwiseNever() throws Exception {
        three(config -> config.election(Duration.ofSeconds(2))); // keeps the first host as leader on a busy machine
        place(0).submitAll(1, 10, 0);
        for (int i = 0; i < 20; i++) {
            place(0).confirm().get(10, TimeUnit.SECONDS);
        }
        place(1).close();
        place(0).confirm().get(10, TimeUnit.SECONDS);
        place(2).close();
        CompletableFuture<Void> alone = place(0).confirm();

        await().atMost(Place.SOON).until(() -> !place(0).journal().isLeading());
        assertThat(alone).isNotDone();
    }

    @Test
    void leader_thatReachesNobody_followsAndItsCommandsStayUncertain() throws Exception {
        three(PLAIN);
        place(0).submitAll(1, 10, 0);
        place(1).close();
        place(2).close();
        CompletableFuture<Long> uncertain = place(0).submit(Journal.command(11));

        await().atMost(Place.SOON).until(() -> place(0).journal().told().equals(List.of("leads", "follows")));
        assertThat(uncertain).isNotDone();
    }

    @Test
    void leader_closed_anotherLeadsWithEverything() throws Exception {
        three(PLAIN);
        place(0).submitAll(1, 500, 0);
        place(0).close();

        await().atMost(Place.SOON)
                .until(() ->
                        place(1).journal().isLeading() || place(2).journal().isLeading());
        Place leader = place(1).journal().isLeading() ? place(1) : place(2);
        leader.submitAll(501, 10, 0);
        assertThat(leader.journal().numbers()).isEqualTo(Place.upTo(510));

        Place back = Place.reopened(directory.resolve("0"), space, PLAIN);
        places.set(0, back);
        back.awaitCount(510);
        assertThat(back.journal().numbers()).isEqualTo(Place.upTo(510));
        leader.submitAll(511, 10, 0);
        back.awaitCount(520);
        assertThat(leader.journal().everything()).isEqualTo(back.journal().everything());
        assertThat(leader.journal().told()).containsExactly("leads"); // the returning host causes no election
    }

    /** With an election timeout of 40 seconds, only {@link FastFailover} can trigger the election in time. */
    @Test
    void leader_closed_anotherLeadsLongBeforeTheTimeOfAnElection() throws Exception {
        UnaryOperator<RaftHostConfig> patient = config -> config.election(Duration.ofSeconds(40));
        three(patient);
        place(0).submitAll(1, 500, 0);
        place(0).close();

        await().atMost(Duration.ofSeconds(20))
                .until(() ->
                        place(1).journal().isLeading() || place(2).journal().isLeading());
        Place leader = place(1).journal().isLeading() ? place(1) : place(2);
        leader.submitAll(501, 10, 0);
        assertThat(leader.journal().numbers()).isEqualTo(Place.upTo(510));
    }

    /** Uses directory paths as users might write them: relative, not normalized, and through a symbolic link. */
    @Test
    void newcomer_afterOldLogIsGone_getsASnapshot() throws Exception {
        Path here = Path.of("").toAbsolutePath();
        Path link = Files.createSymbolicLink(
                directory.resolve("a link"), Files.createDirectory(directory.resolve("linked")));
        Place founder = founder(here.relativize(directory.resolve("later/../0")), SMALL_LOG);
        founder.journal().heavyImages(2 << 20); // more chunks than can be in flight at once
        int last = founder.submitUntil(
                () -> SnapshotStore.list(directory.resolve("0/groups/" + space + "/sm"))
                                .size()
                        == 2,
                1,
                100,
                20);
        Place late = newcomer(link, SMALL_LOG);
        founder.host().members().add(space, late.peer());

        late.awaitCount(last);
        assertThat(late.journal().everything()).isEqualTo(founder.journal().everything());
        assertThat(late.journal().restored()).isPositive();
        founder.submitAll(last + 1L, 10, 0);
        late.awaitCount(last + 10);
    }

    @Test
    void newcomer_thatKeepsNoReplicas_isNotAdded() throws Exception {
        Place founder = founder(PLAIN);
        Place unwilling = newcomer(PLAIN);
        unwilling.host().invitations(ReplicaInvitationHandler.NONE);

        assertThatThrownBy(() -> founder.host().members().add(space, unwilling.peer()))
                .isInstanceOf(IOException.class);
        founder.submitAll(1, 3, 0);
        assertThat(founder.host().members().of(space)).isEmpty();
    }

    @Test
    void newcomer_atTheAddressOfALostMember_getsTheLog() throws Exception {
        int port = PortReservations.reserve();
        Place founder = founder(PLAIN);
        founder.host().members().add(space, newcomer(PLAIN).peer());
        try (Place lost = Place.open(directory.resolve("lost"), config -> config.at("127.0.0.1", port))) {
            founder.host().members().add(space, lost.peer());
        }
        Place successor = newcomer(config -> config.at("127.0.0.1", port));

        founder.host().members().add(space, successor.peer());
        founder.submitAll(1, 10, 0);

        successor.awaitCount(10);
        assertThat(successor.journal().everything()).isEqualTo(founder.journal().everything());
    }

    @Test
    void newcomer_thatNeverAnswers_isNotAdded() throws Exception {
        Place founder = founder(PLAIN);
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            var peer = new HostPeer(UUID.randomUUID().toString(), address, address);

            assertThatThrownBy(() -> founder.host().members().add(space, peer))
                    .isInstanceOf(IOException.class)
                    .hasMessage(address + " does not respond; start that host, or choose another");
        }
        assertThat(founder.host().members().of(space)).isEmpty();
    }

    @Test
    void remove_memberThatIsGone_othersGoOnAndItIsReplaced() throws Exception {
        three(PLAIN);
        place(2).close();
        place(0).submitAll(1, 10, 0);
        place(0).host().members().remove(space, place(2).host().id());
        Place instead = newcomer(PLAIN);
        place(0).host().members().add(space, instead.peer());

        place(0).submitAll(11, 10, 0);
        instead.awaitCount(20);
        assertThat(place(0).host().members().of(space)).hasSize(2);
        assertThat(instead.journal().numbers()).isEqualTo(Place.upTo(20));
    }

    /** While a host starts, it has no invitation handler yet. */
    @Test
    void removed_whileNobodyListens_isToldLater() throws Exception {
        Place founder = founder(PLAIN);
        Place late = newcomer(PLAIN);
        founder.host().members().add(space, late.peer());
        late.host().invitations(ReplicaInvitationHandler.NONE);
        founder.host().members().remove(space, late.host().id());
        await().atMost(Place.SOON).until(() -> late.host().group(space).wasRemoved());

        var told = new CompletableFuture<UUID>();
        late.host().invitations(new ReplicaInvitationHandler() {
            @Override
            public RatisLog invited(UUID other) throws IOException {
                throw new IOException("no");
            }

            @Override
            public void removed(UUID removed) {
                told.complete(removed);
            }
        });
        assertThat(told.get(Place.SOON.toSeconds(), TimeUnit.SECONDS)).isEqualTo(space);
    }
}
