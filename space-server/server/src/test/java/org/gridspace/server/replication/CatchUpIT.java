package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.LifeCycle;
import org.gridspace.keys.Identity;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.SnapshotStore;
import org.gridspace.server.replication.peers.FollowerStatus;
import org.gridspace.server.replication.peers.ReplicaSet;
import org.gridspace.server.replication.peers.ReplicaStatus;
import org.gridspace.server.values.ValueLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests how replicas with value files catch up, all in one process. Ratis purges only whole log segments, which have up to
 * 16 MiB, so the amounts cannot be much smaller.
 */
class CatchUpIT {
    private static final String BEFORE_EACH_CHUNK = "RaftServerImpl.installSnapshot";
    private static final int VALUE_BYTES = 250_000;
    private static final int PER_MEGABYTE = 4;
    private static final int OLD_MEGABYTES = 40;
    private static final int NEW_MEGABYTES = 40;
    private static final UnaryOperator<RaftHostConfig> SMALL_FILES =
            config -> config.snapshotLogBytes(2 << 20).values(new ValueLimits(1 << 10, 0, 1 << 20));

    private final UUID space = UUID.randomUUID();
    private final List<Place> places = new ArrayList<>();
    private final Set<String> transfers = ConcurrentHashMap.newKeySet();
    private volatile Consumer<SnapshotChunkProto> beforeChunk = chunk -> {};
    private volatile long diskBytes;

    @TempDir
    private Path directory;

    private Place leader;

    @BeforeEach
    void found() throws IOException {
        leader = Place.founded(directory.resolve("0"), space, SMALL_FILES);
        places.add(leader);
        String leaderId = leader.host().id();
        CodeInjectionForTesting.put(BEFORE_EACH_CHUNK, (receiver, sender, arguments) -> {
            if (sender.toString().equals(leaderId)) {
                SnapshotChunkProto chunk = ((InstallSnapshotRequestProto) arguments[0]).getSnapshotChunk();
                transfers.add(chunk.getRequestId());
                beforeChunk.accept(chunk);
            }
            return true;
        });
    }

    @AfterEach
    void closeAll() {
        CodeInjectionForTesting.remove(BEFORE_EACH_CHUNK);
        places.forEach(Place::close);
        places.forEach(place -> assertThat(place.failures()).isEmpty());
    }

    @Test
    void newcomer_whileManySnapshotsFollow_needsOneTransferAndHasEveryValue() throws Exception {
        write(60);
        beforeChunk = chunk -> write(chunk.getRequestIndex() % 6 == 0 ? 1 : 0);

        Place newcomer = add();

        assertHasEverything(newcomer);
        assertThat(transfers).hasSize(1);
        assertThat(group(1).resolve("tmp")).isEmptyDirectory();
        assertThat(group(1).resolve("sm")).isDirectoryNotContaining("glob:**.md5");
        newcomer.close();
        assertHasEverything(reopen(1));
    }

    @Test
    void valueFiles_ofEntriesTakenDuringATransfer_areDeletedOnlyAfterIt() throws Exception {
        write(20);
        beforeChunk = chunk -> {
            if (chunk.getRequestIndex() == 0) {
                drain(leader);
            }
        };

        Place newcomer = add();

        newcomer.awaitCount(leader.journal().count());
        assertThat(transfers).hasSize(1);
        await().atMost(Place.SOON).until(() -> leader.log().values().bytes() < 10 << 20);
    }

    @Test
    void newcomer_thatFailsDuringTheTransfer_keepsNoFilesAndTheLeaderFreesItsOwn() throws Exception {
        write(20);
        beforeChunk = chunk -> {
            if (chunk.getRequestIndex() == 10) {
                throw new IllegalStateException("the test ends this transfer");
            }
        };

        assertThatThrownBy(this::add).isInstanceOf(IOException.class);

        await().atMost(Place.SOON)
                .untilAsserted(() -> assertThat(group(1).resolve("tmp")).isEmptyDirectory());
        drain(leader);
        await().atMost(Place.SOON).until(() -> leader.log().values().bytes() < 10 << 20);
    }

    @Test
    void member_brieflyAbsent_catchesUpFromTheLog_whichThenShrinks() throws Exception {
        write(130);
        add();
        assertHasEverything(add());
        places.get(2).close();
        long reached = logIndex();
        transfers.clear();
        write(30);
        assertThat(logStart(places.get(1)))
                .as("a follower may become the leader")
                .isLessThanOrEqualTo(reached);

        assertHasEverything(reopen(2));

        assertThat(transfers).isEmpty();
        await().atMost(Place.SOON).until(() -> logStart(leader) > reached && logStart(places.get(1)) > reached);
    }

    @Test
    void member_longAbsent_keepsItsStateUntilTheTransferAndItsOwnBackgroundWorkEnd() throws Exception {
        add();
        add();
        write(5);
        Place absent = places.get(2);
        assertHasEverything(absent);
        await().atMost(Place.SOON)
                .until(() -> !SnapshotStore.list(group(2).resolve("sm")).isEmpty());
        absent.close();
        long reached = logIndex();
        write(40);
        await().atMost(Place.SOON).until(() -> logStart(leader) > reached + 1);
        Path ofCrash = Files.createDirectories(group(2).resolve("tmp/snapshot-" + UUID.randomUUID()));
        Path replaced = Files.createDirectories(group(2).resolve("sm.tmp2027"));
        var midway = new CountDownLatch(1);
        var resumed = new CompletableFuture<Void>();
        beforeChunk = chunk -> {
            if (chunk.getRequestIndex() == 50) {
                midway.countDown();
                resumed.join();
            }
        };

        Place back = reopen(2);
        midway.await();
        Closeable backgroundWork = back.log().values().lockFolder();
        try (backgroundWork) {
            assertThat(List.of(ofCrash, replaced)).noneMatch(Files::exists);
            resumed.complete(null);
            await().atMost(Place.SOON).until(() -> back.log().machine().getLifeCycleState() == LifeCycle.State.PAUSING);
            assertThat(back.journal().intactValues(VALUE_BYTES))
                    .isPositive()
                    .isEqualTo(back.journal().count());
        } finally {
            resumed.complete(null);
        }

        assertHasEverything(back);
        assertThat(transfers).hasSize(1);
    }

    @Test
    void member_whoseOldCopyTakesTheRoom_keepsItUntilItIsRemoved_andIsRebuilt() throws Exception {
        Place back = returnToDiskWithRoomFor(1.5);

        await().atMost(Place.SOON).until(() -> state(back) == ReplicaStatus.State.DOUBTFUL);
        assertThat(bytesOf(group(2).toFile())).isGreaterThan(OLD_MEGABYTES * 1_000_000L);
        assertThat(group(2).resolve("doubtful")).exists();
        await().atMost(Place.SOON).until(() -> {
            leader.host().members().refresh(space);
            return back.journal().count() > 0;
        });

        assertHasEverything(back);
        assertThat(back.journal().told()).containsOnlyOnce("cleared");
        assertThat(followers()).hasSize(2).allMatch(follower -> follower.role().equals("follows"));
        places.get(1).close(); // the majority now needs the rebuilt member
        write(5);
        assertHasEverything(back);
    }

    @Test
    void member_onADiskThatIsTooSmall_isListedWithTheSizes_untilItHasRoom() throws Exception {
        Place back = returnToDiskWithRoomFor(0.9);

        await().atMost(Place.SOON)
                .untilAsserted(() -> assertThat(followers())
                        .filteredOn(follower -> follower.room().isLacking())
                        .singleElement()
                        .matches(follower ->
                                follower.peer().id().equals(back.host().id()))
                        .matches(follower -> follower.room().neededBytes() > NEW_MEGABYTES * 1_000_000L)
                        .matches(follower -> follower.room().availableBytes() > OLD_MEGABYTES * 1_000_000L));
        diskBytes *= 10;

        assertHasEverything(back);
        assertThat(back.journal().told()).doesNotContain("cleared");
        assertThat(followers()).noneMatch(follower -> follower.room().isLacking());
    }

    @Test
    void member_thatTheMajorityNeeds_staysOpen_andCatchesUpOnceItHasRoom() throws Exception {
        leaveAndMissWrites();
        places.get(1).close();
        Place back = reopenOnDiskWithRoomFor(1.5);

        await().atMost(Place.SOON).until(() -> transfers.size() > 1);
        diskBytes *= 10;

        assertHasEverything(back);
        assertThat(back.journal().told()).doesNotContain("cleared");
    }

    private Place returnToDiskWithRoomFor(double copies) throws IOException {
        leaveAndMissWrites();
        return reopenOnDiskWithRoomFor(copies);
    }

    private void leaveAndMissWrites() throws IOException {
        add();
        add();
        write(OLD_MEGABYTES);
        assertHasEverything(places.get(2));
        places.get(2).close();
        long reached = logIndex();
        write(NEW_MEGABYTES);
        await().atMost(Place.SOON).until(() -> logStart(leader) > reached + 1);
        transfers.clear();
    }

    /** Reopens the absent member on a disk whose size is a multiple of the leader's values. */
    private Place reopenOnDiskWithRoomFor(double copies) throws IOException {
        diskBytes = (long) (copies * leader.log().values().bytes());
        Place back = Place.open(directory.resolve("2"), SMALL_FILES);
        places.set(2, back);
        back.host().disk().measureWith(() -> new CommandLog.Disk(diskBytes - bytesOf(group(2).toFile()), diskBytes));
        back.reopen(space);
        return back;
    }

    private static long bytesOf(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(CatchUpIT::bytesOf).sum();
    }

    private ReplicaStatus.State state(Place place) throws IOException {
        return place.host().group(space).status().state();
    }

    private List<FollowerStatus> followers() throws IOException {
        return ReplicaSet.of(space, leader.host().address(), Place.SOON, Identity.ANONYMOUS)
                .followers();
    }

    private void write(int megabytes) {
        for (int i = 0; i < megabytes; i++) {
            leader.submitAll(leader.journal().count() + 1L, PER_MEGABYTE, VALUE_BYTES);
        }
    }

    /** Drops all values, and writes until both kept snapshots are newer than that. */
    private void drain(Place place) {
        place.journal().dropValues();
        long dropped = logIndex();
        await().atMost(Place.SOON).until(() -> {
            write(1);
            place.journal().dropValues();
            return place.log().machine().snapshotStore().purgeIndex() > dropped;
        });
    }

    private Place add() throws IOException {
        Place place = Place.open(directory.resolve(Integer.toString(places.size())), SMALL_FILES);
        places.add(place);
        leader.host().members().add(space, place.peer());
        return place;
    }

    private Place reopen(int number) throws IOException {
        places.set(number, Place.reopened(directory.resolve(Integer.toString(number)), space, SMALL_FILES));
        return places.get(number);
    }

    private void assertHasEverything(Place place) {
        int count = leader.journal().count();
        place.awaitCount(count);
        assertThat(place.journal().everything()).isEqualTo(leader.journal().everything());
        assertThat(place.journal().intactValues(VALUE_BYTES)).isEqualTo(count);
    }

    private Path group(int number) {
        return directory.resolve(number + "/groups/" + space);
    }

    private long logIndex() {
        return leader.log().machine().getLastAppliedTermIndex().getIndex();
    }

    private long logStart(Place place) throws IOException {
        return place.host().group(space).division().getRaftLog().getStartIndex();
    }
}
