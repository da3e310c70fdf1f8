package org.gridspace.server.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.io.SyncFailedException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.server.log.DiskRoom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueFilesTest {
    private static final int BYTES = 100;
    private static final int RECORD = BYTES + ValueFile.HEADER_BYTES;
    private static final ValueLimits LIMITS = new ValueLimits(16, 1_000, 10 * RECORD);
    private static final long DISK = 64 << 20;
    private static final DiskRoom LOW = new DiskRoom("disk", 1 << 20, DISK, 0);

    @TempDir
    private Path folder;

    private ValueFiles store;
    private long lastId;

    @BeforeEach
    void open() {
        store = new ValueFiles(folder, LIMITS);
    }

    private static byte[] fields(long id) {
        byte[] fields = new byte[BYTES];
        new Random(id).nextBytes(fields);
        return fields;
    }

    private void write(int count) {
        for (int i = 0; i < count; i++) {
            assertThat(store.offer(++lastId, fields(lastId), LIMITS.heapBytes()))
                    .isTrue();
        }
    }

    private void snapshot(LongPredicate isLive) throws IOException {
        Checkpoint checkpoint = store.checkpoint();
        store.sync(checkpoint);
        LongStream.rangeClosed(1, lastId)
                .filter(isLive)
                .forEach(id -> assertThat(checkpoint.name(id)).isTrue());
        store.collect(checkpoint);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void checkpoint_filesThatAreNotSyncedYet_stayOpenSoThatNoWriteErrorIsForgotten() throws IOException {
        write(25);
        Checkpoint checkpoint = store.checkpoint();
        assertThat(openFiles()).isEqualTo(3);

        store.sync(checkpoint);
        assertThat(openFiles()).isZero();

        write(1);
        store.close();
        assertThat(openFiles()).isZero();
    }

    @Test
    void offer_toOneOfSeveralStoresOfAHost_keepsOnlyItsShareInTheHeap() {
        store.shareHeap(() -> 8);

        assertThat(store.offer(1, fields(1), LIMITS.heapBytes() / 8 - 1)).isFalse();
        assertThat(store.offer(2, fields(2), LIMITS.heapBytes() / 8)).isTrue();
    }

    private int openFiles() throws IOException {
        int count = 0;
        for (File descriptor : Objects.requireNonNull(new File("/proc/self/fd").listFiles())) {
            count += descriptor.getCanonicalFile().toPath().startsWith(folder.toRealPath()) ? 1 : 0;
        }
        return count;
    }

    private void restart(long snapshotLastId, LongPredicate isLive) throws IOException {
        store.close();
        open();
        lastId = snapshotLastId;
        store.recover(lastId);
        LongStream.rangeClosed(1, lastId).filter(isLive).forEach(store::expect);
        assertThat(store.missing().toLongArray()).isEmpty();
        store.takeOver(damage -> {});
    }

    private void assertReadable(LongPredicate isLive) {
        LongStream.rangeClosed(1, lastId)
                .filter(isLive)
                .forEach(id -> assertThat(store.read(id)).isEqualTo(fields(id)));
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        }
    }

    @Test
    void offer_whileTheHeapHasRoomOrForAnOldId_keepsTheEntryInTheHeap() throws IOException {
        assertThat(store.offer(1, fields(1), LIMITS.heapBytes() - 1)).isFalse();
        assertThat(files()).isEmpty();
        lastId = 1;
        write(1);
        assertThat(store.offer(1, fields(1), LIMITS.heapBytes())).isFalse();
    }

    @Test
    void offer_whileTheFolderIsMissing_keepsTheEntryInTheHeapAndWorksAgainLater() throws IOException {
        Files.delete(folder);
        assertThat(store.offer(++lastId, fields(lastId), LIMITS.heapBytes())).isFalse();
        Files.createDirectory(folder);
        write(1);
        assertReadable(id -> id == 2);
    }

    @Test
    void collect_freesOnlyWhatBothKeptSnapshotsLack() throws IOException {
        write(30);
        snapshot(id -> true);
        snapshot(id -> false);
        assertReadable(id -> true);

        snapshot(id -> false);

        assertThat(files()).isEmpty();
        assertThatThrownBy(() -> store.read(1)).isInstanceOf(UncheckedIOException.class);
    }

    @Test
    void collect_withStragglersInEveryFile_mergesThemIntoOne() throws IOException {
        write(100);
        snapshot(id -> id % 10 == 3);
        snapshot(id -> id % 10 == 3);

        assertThat(files()).hasSize(1);
        restart(100, id -> id % 10 == 3);
        assertReadable(id -> id % 10 == 3);
    }

    @Test
    void collect_onALowDisk_rewritesTheEmptiestFilesUntilThereIsRoom() throws IOException {
        LongPredicate isLive = id -> id != 1 && (id < 11 || id > 13);
        write(30);
        snapshot(isLive);
        snapshot(isLive);
        assertThat(store.bytes()).isEqualTo(30 * RECORD);

        store.useDisk(() -> store.bytes() > 28 * RECORD ? LOW : DiskRoom.UNLIMITED);
        snapshot(isLive);
        assertThat(store.bytes()).isEqualTo(27 * RECORD);

        store.useDisk(() -> LOW);
        snapshot(isLive);
        assertThat(store.bytes()).isEqualTo(26 * RECORD);

        List<Path> withoutGarbage = files();
        snapshot(isLive);
        snapshot(isLive);
        assertThat(files()).isEqualTo(withoutGarbage);
        restart(30, isLive);
        assertReadable(isLive);
    }

    @Test
    void collect_withoutRoomForACopy_leavesAFullerFile() throws IOException {
        store.useDisk(() -> new DiskRoom("disk", 9 * RECORD, DISK, 0));
        write(10);
        snapshot(id -> id > 1);
        snapshot(id -> id > 1);

        assertThat(store.bytes()).isEqualTo(10 * RECORD);
    }

    @Test
    void collect_ofAFileThatWasRewrittenAfterTheCheckpoint_freesItToo() throws IOException {
        write(10);
        snapshot(id -> id < 4);
        snapshot(id -> false);
        snapshot(id -> false);

        assertThat(files()).isEmpty();
    }

    @Test
    void useDisk_thatIsSmall_makesNewFilesSmaller() throws IOException {
        store.useDisk(() -> new DiskRoom("disk", 80 * RECORD, 80 * RECORD, 0));
        write(10);

        assertThat(files()).hasSize(2);
    }

    @Test
    void collect_duringAHold_deletesNothingUntilTheHoldEnds() throws IOException {
        write(30);
        snapshot(id -> true);
        try (ValueFiles.Hold hold = store.hold(Runnable::run)) {
            snapshot(id -> id == 5);
            snapshot(id -> id == 5);
            assertThat(files()).containsExactlyInAnyOrderElementsOf(hold.files());
            assertReadable(id -> true);
        }
        assertThat(store.bytes()).isEqualTo(BYTES + ValueFile.HEADER_BYTES);
    }

    @Test
    void recover_afterACrashBeforeACompactionDeletedItsSources_usesOnlyItsResult(@TempDir Path copies)
            throws IOException {
        write(30);
        snapshot(id -> id % 10 == 3);
        List<Path> sources = files();
        for (Path file : sources) {
            Files.copy(file, copies.resolve(file.getFileName()));
        }
        snapshot(id -> id % 10 == 3);
        List<Path> result = files();
        for (Path file : sources) {
            Files.copy(copies.resolve(file.getFileName()), file);
        }

        restart(30, id -> id % 10 == 3);

        assertThat(files()).isEqualTo(result);
        assertReadable(id -> id % 10 == 3);
    }

    @Test
    void takeOver_deletesWhatIsNewerThanTheSnapshot_soThatAnIdCanGetOtherBytes() throws IOException {
        write(5);
        snapshot(id -> true);
        write(5);
        snapshot(id -> true);

        restart(5, id -> true);
        assertThat(store.offer(6, fields(-6), LIMITS.heapBytes())).isTrue();
        lastId = 6;
        snapshot(id -> true);
        restart(6, id -> true);

        assertThat(store.read(6)).isEqualTo(fields(-6));
        assertThat(files()).hasSize(2);
    }

    @Test
    void sync_ofAFileThatHasBeenDeleted_failsForGood() throws IOException {
        write(1);
        Checkpoint checkpoint = store.checkpoint();
        Files.delete(files().get(0));
        assertThatThrownBy(() -> store.sync(checkpoint)).isInstanceOf(SyncFailedException.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void writesRemovalsAndRestartsFromEitherSnapshot_atRandom_keepEveryLiveEntry(long seed) throws IOException {
        record Kept(long lastId, Set<Long> live) {}
        var random = new Random(seed);
        var live = new TreeSet<Long>();
        var kept = new ArrayList<>(List.of(new Kept(0, Set.of())));
        for (int step = 0; step < 40; step++) {
            for (int i = random.nextInt(25); i > 0; i--) {
                write(1);
                live.add(lastId);
            }
            DiskRoom room = step % 3 == 0 ? DiskRoom.UNLIMITED : LOW;
            store.useDisk(() -> room);
            int survivors = random.nextInt(101);
            live.removeIf(id -> random.nextInt(100) >= survivors);
            if (random.nextInt(4) > 0) {
                snapshot(live::contains);
                kept = new ArrayList<>(List.of(kept.get(kept.size() - 1), new Kept(lastId, Set.copyOf(live))));
            } else {
                kept.subList(1 + random.nextInt(kept.size()), kept.size()).clear(); // the newer one may be damaged
                Kept loaded = kept.get(kept.size() - 1);
                live.clear();
                live.addAll(loaded.live);
                restart(loaded.lastId, live::contains);
            }
            assertReadable(live::contains);
        }
    }
}
