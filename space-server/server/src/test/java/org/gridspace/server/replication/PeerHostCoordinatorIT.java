package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.gridspace.common.DaemonThreads;
import org.gridspace.keys.Identity;
import org.gridspace.server.replication.disk.AtomicPropertiesFile;
import org.gridspace.server.replication.disk.RaftMembersFileBackup;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.values.ValueLimits;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests hosts of a space that change their address, lose their data, or miss the destruction of the space. */
class PeerHostCoordinatorIT {
    private final UUID space = UUID.randomUUID();
    private final List<Place> places = new ArrayList<>();
    private Durability durability = Durability.FSYNC;

    @TempDir
    private Path directory;

    private Path folder(int i) {
        return directory.resolve(Integer.toString(i));
    }

    private RaftHostConfig config(RaftHostConfig config) {
        return new RaftHostConfig(
                config.directory(),
                config.address(),
                config.port(),
                durability,
                config.election(),
                config.snapshotLogBytes(),
                config.pipeline(),
                config.level(),
                false,
                Identity.ANONYMOUS,
                ValueLimits.standard());
    }

    private void three() throws IOException {
        places.add(Place.founded(folder(0), space, this::config));
        for (int i = 1; i < 3; i++) {
            places.add(Place.open(folder(i), this::config));
            awaitLeader().host().members().add(space, place(i).peer()); // the leader may change on a busy machine
        }
    }

    private Place place(int i) {
        return places.get(i);
    }

    /** Restarts a closed host on a port that it has not used before. */
    private void reopenElsewhere(int i) throws IOException {
        int port = PortReservations.reserve();
        places.set(i, Place.reopened(folder(i), space, config -> config(config).at("127.0.0.1", port)));
    }

    private Place awaitLeader() {
        await().atMost(Place.SOON)
                .until(() -> places.stream().anyMatch(place -> place.journal().isLeading()));
        return places.stream()
                .filter(place -> place.journal().isLeading())
                .findFirst()
                .orElseThrow();
    }

    /** Makes a host's directory look as it would after a power failure. */
    private void losePower(int i) throws IOException {
        Place.rewrite(
                folder(i).resolve("host"),
                text -> text.replaceAll("boot=.*", "boot=before").replace("closed", "open"));
    }

    @AfterEach
    void closeAll() {
        places.forEach(Place::close);
    }

    @Test
    void follower_atAnotherPort_isFoundAndGetsWhatItMissed() throws Exception {
        three();
        place(2).close();
        place(0).submitAll(1, 10, 0);
        reopenElsewhere(2);

        place(2).awaitCount(10);
        place(0).host().members().refresh(space);
        String address = place(2).host().address();
        assertThat(place(0).host().members().of(space))
                .anyMatch(view -> view.peer().address().equals(address));
        place(1).close(); // a majority now requires the host that moved
        place(0).submitAll(11, 10, 0);
        place(2).awaitCount(20);
    }

    /** Waits without a time limit, so that only the expected condition ends the wait. */
    private void awaitCatchUp(int i) throws InterruptedException {
        ReplicaCatchUp.await(place(i).host(), Duration.ofDays(1));
    }

    @Test
    void catchUp_ofAFollowerAtAnotherPort_endsWhenItHasAppliedWhatItMissed() throws Exception {
        three();
        place(2).close();
        awaitLeader().submitAll(1, 200, 20_000);
        reopenElsewhere(2);

        awaitCatchUp(2);

        assertThat(place(2).journal().count()).isEqualTo(200);
    }

    @Test
    void catchUp_ofAReplicaThatMustBeRebuilt_endsWhenItVotesAgain() throws Exception {
        durability = Durability.ASYNC;
        three();
        place(0).submitAll(1, 10, 0);
        place(1).awaitCount(10);
        place(1).close();
        losePower(1);
        places.set(1, Place.reopened(folder(1), space, this::config));
        var votes = new FutureTask<>(() -> {
            awaitCatchUp(1);
            return place(1).journal().count() == 10
                    && place(1).host().group(space).votes();
        });
        DaemonThreads.start("catch-up", votes);

        await().atMost(Place.SOON).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            awaitLeader().host().members().refresh(space);
            return votes.isDone();
        });

        assertThat(votes.get()).isTrue();
    }

    @Test
    void catchUp_withoutAMajority_doesNotWait() throws Exception {
        three();
        place(0).submitAll(1, 10, 0);
        place(2).awaitCount(10);
        places.forEach(Place::close);
        places.set(2, Place.reopened(folder(2), space, this::config));

        awaitCatchUp(2);

        assertThat(place(2).host().isSearching()).isTrue();
    }

    @Test
    void allHosts_atOtherPorts_meetAgainByWhatATrackerSays() throws Exception {
        three();
        place(0).submitAll(1, 10, 0);
        places.forEach(Place::close);
        for (int i = 0; i < 3; i++) {
            reopenElsewhere(i);
        }
        List<HostPeer> registered = places.stream().map(Place::peer).toList();
        places.forEach(place -> place.host().addCandidateAddresses(registered));

        Place leader = awaitLeader();
        leader.submitAll(11, 10, 0);
        leader.host().members().refresh(space);
        for (Place place : places) {
            place.awaitCount(20);
            await().atMost(Place.SOON).until(() -> !place.host().isSearching());
        }
    }

    @Test
    void destroy_whileAMemberIsAway_reachesItWhenItIsBack() throws Exception {
        three();
        place(0).submitAll(1, 10, 0);
        place(2).close();
        place(0).host().destroy(space, () -> {});
        for (int i = 0; i < 2; i++) {
            awaitDestroyed(i);
        }
        place(0).close();
        places.set(2, Place.reopened(folder(2), space, this::config));

        awaitDestroyed(2);
    }

    /**
     * This can happen on a host that was down: it learns from the others that it may open the replica, and then that
     * the space was destroyed.
     */
    @Test
    void destroy_whileTheReplicaIsBeingOpened_leavesNothing() throws Exception {
        places.add(Place.open(folder(0), this::config));
        for (int i = 0; i < 20; i++) {
            UUID brief = UUID.randomUUID();
            place(0).begin(brief);
            place(0).host().destroy(brief, () -> {});
            place(0).thread().execute(place(0).log()::close);

            await().atMost(Place.SOON).until(() -> place(0).host().allGroups().isEmpty());
            await().atMost(Place.SOON).until(() -> !Files.exists(folder(0).resolve("groups/" + brief)));
        }
    }

    private void awaitDestroyed(int i) {
        await().atMost(Place.SOON).until(() -> place(i).host().isDestroyed(space));
        await().atMost(Place.SOON).until(() -> !Files.exists(folder(i).resolve("groups/" + space)));
    }

    @Test
    void async_oneMachineWentDown_itsReplicaIsMadeAnew() throws Exception {
        durability = Durability.ASYNC;
        three();
        place(0).submitAll(1, 10, 0);
        place(1).awaitCount(10);
        place(1).close();
        losePower(1);
        places.set(1, Place.reopened(folder(1), space, this::config));
        assertThat(place(1).journal().count()).isZero();

        await().atMost(Place.SOON).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            place(0).host().members().refresh(space);
            return place(1).journal().count() == 10;
        });
        place(2).close(); // a majority now requires the host that came back
        place(0).submitAll(11, 5, 0);
        place(1).awaitCount(15);
        await().atMost(Place.SOON).until(() -> !Files.exists(folder(1).resolve("groups/" + space + "/doubtful")));
    }

    @Test
    void async_allMachinesWentDown_theSpaceGoesOnWithWhatWasKeptMost() throws Exception {
        durability = Durability.ASYNC;
        three();
        place(0).submitAll(1, 10, 0);
        place(2).awaitCount(10);
        place(2).close();
        place(0).submitAll(11, 10, 0); // the third host misses these
        place(0).close();
        place(1).close();
        for (int i = 0; i < 3; i++) {
            losePower(i);
        }
        places.set(2, Place.reopened(folder(2), space, this::config));
        places.set(1, Place.reopened(folder(1), space, this::config));
        assertThat(place(1).journal().isLeading()).isFalse();
        places.set(0, Place.reopened(folder(0), space, this::config));

        Place leader = awaitLeader();
        assertThat(leader.journal().numbers()).isEqualTo(Place.upTo(20));
        await().atMost(Place.SOON).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            awaitLeader().host().members().refresh(space);
            return place(2).journal().count() == 20;
        });
    }

    /** Otherwise, the founder would create the space again on its own, and the other hosts would follow it. */
    @Test
    void founderWhoseReplicaIsGone_waitsForTheOthers_andGetsWhatTheyHave() throws Exception {
        three();
        place(0).submitAll(1, 10, 0);
        place(1).awaitCount(10);
        places.forEach(Place::close);
        Files.move(folder(0).resolve("groups/" + space), directory.resolve("aside"));

        Place founder = Place.open(folder(0), this::config);
        places.set(0, founder);
        assertThat(founder.host().keeps(space)).isTrue();
        founder.reopen(space);
        for (int i = 1; i < 3; i++) {
            places.set(i, Place.reopened(folder(i), space, this::config));
        }
        Place leader = awaitLeader();
        assertThat(leader).isNotSameAs(founder);
        assertThat(leader.journal().numbers()).isEqualTo(Place.upTo(10));
        await().atMost(Place.SOON).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            awaitLeader().host().members().refresh(space);
            return founder.journal().count() == 10;
        });
    }

    @Test
    void replacedHost_thatRuns_hearsItAndCanBeAddedAgain() throws Exception {
        three();
        place(0).submitAll(1, 10, 0);
        places.add(Place.open(folder(3), this::config));
        HostPeer out = place(2).peer();
        place(0).host().members().change(space, List.of(place(3).peer()), List.of(out.id()));
        await().atMost(Place.SOON).until(() -> !Files.exists(folder(2).resolve("groups/" + space)));

        place(0).host()
                .members()
                .change(space, List.of(out), List.of(place(3).host().id()));
        place(0).submitAll(11, 10, 0);
        place(2).awaitCount(20);
    }

    @Test
    void replacedHost_thatIsBack_takesTheOthersPlace() throws Exception {
        three();
        place(0).submitAll(1, 10, 0);
        place(2).close();
        places.add(Place.open(folder(3), this::config));
        place(0).host()
                .members()
                .change(space, List.of(place(3).peer()), List.of(place(2).host().id()));
        Place back = Place.open(folder(2), this::config);
        places.set(2, back);
        back.host().askIfReplaced(space, "127.0.0.1:4711");
        back.reopen(space);

        await().atMost(Place.SOON).ignoreExceptionsInstanceOf(IOException.class).until(() -> {
            place(0).host().members().refresh(space);
            return back.journal().count() == 10;
        });
        assertThat(place(0).host().members().of(space))
                .hasSize(2)
                .anyMatch(view -> view.peer().id().equals(back.host().id()));
    }

    /** The hosts that the replaced host knows can only refer it to the other members. */
    @Test
    void replacedHost_whoseSuccessorLeads_hearsIt() throws Exception {
        three();
        place(0).submitAll(1, 10, 0);
        place(2).awaitCount(10);
        place(2).close();
        places.add(Place.open(folder(3), this::config));
        Path members = folder(1).resolve("groups/" + space + "/current/" + RaftMembersFileBackup.NAME);
        byte[] before = Files.readAllBytes(members);
        Path note = members.resolveSibling("members");
        place(0).host()
                .members()
                .change(space, List.of(place(3).peer()), List.of(place(2).host().id()));
        place(1).close();
        AtomicPropertiesFile.delete(note);
        Files.write(members, before); // as if it had stopped before the change was committed
        place(0).submitAll(11, 10, 0); // the second host misses these, so it cannot become leader
        place(3).awaitCount(20);
        place(0).close();
        places.set(1, Place.reopened(folder(1), space, this::config));
        await().atMost(Place.SOON).until(() -> place(3).journal().isLeading());

        places.set(2, Place.reopened(folder(2), space, this::config));

        await().atMost(Place.SOON).until(() -> !Files.exists(folder(2).resolve("groups/" + space)));
    }
}
