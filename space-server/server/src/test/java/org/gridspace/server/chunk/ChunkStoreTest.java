package org.gridspace.server.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.gridspace.vocabulary.ChunkHash;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChunkStoreTest {
    private static final byte[] SOME = {1, 2, 3};
    private static final ChunkHash NAME = ChunkHash.of(SOME);

    @TempDir
    private Path folder;

    private long nowNanos;
    private long freeBytes = 1000;
    private ChunkStore shelf;

    @BeforeEach
    void open() throws IOException {
        shelf = new ChunkStore(folder, () -> nowNanos, () -> freeBytes);
    }

    private void pass(double ofItsTime) {
        nowNanos += (long) (ChunkStore.RETENTION.toNanos() * ofItsTime);
        shelf.removeExpired();
    }

    @Test
    void get_whatWasPut_isTheSame() throws IOException {
        shelf.put(NAME, SOME);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
        assertThat(shelf.missing(List.of(NAME))).isEmpty();
    }

    @Test
    void tidy_nobodyAsksForAChunk_removesItFromTheDisk() throws IOException {
        shelf.put(NAME, SOME);
        pass(1);
        assertThat(shelf.get(NAME)).isNull();
        assertThat(shelf.bytes()).isZero();
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.filter(Files::isRegularFile)).isEmpty();
        }
    }

    @Test
    void tidy_somebodyAskedMeanwhile_leavesIt() throws IOException {
        shelf.put(NAME, SOME);
        pass(0.9);
        assertThat(shelf.missing(List.of(NAME))).isEmpty();
        pass(0.9);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
    }

    @Test
    void drop_othersWantItToo_leavesItUntilTheLast() throws IOException {
        shelf.put(NAME, SOME);
        shelf.put(NAME, SOME);
        shelf.drop(List.of(NAME));
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
        shelf.drop(List.of(NAME));
        assertThat(shelf.get(NAME)).isNull();
    }

    @Test
    void put_moreThanHalfOfTheDisk_isRefusedUntilSomethingHasGone() throws IOException {
        freeBytes = 8;
        shelf.put(NAME, SOME);
        freeBytes -= SOME.length;
        byte[] other = {4, 5, 6};
        assertThatThrownBy(() -> shelf.put(ChunkHash.of(other), other))
                .isInstanceOf(ChunkStoreFullException.class)
                .hasMessageContaining("not enough disk space on the host");
        nowNanos += ChunkStore.RETENTION.toNanos();
        freeBytes += SOME.length; // the space freed by the expired chunk
        shelf.put(ChunkHash.of(other), other);
        assertThat(shelf.get(ChunkHash.of(other))).isEqualTo(other);
    }

    @Test
    void open_folderOfAnEarlierProcess_hasItsChunksForTheirWholeTime() throws IOException {
        shelf.put(NAME, SOME);
        Files.write(folder.resolve("7.new"), new byte[10]);
        shelf = new ChunkStore(folder, () -> nowNanos, () -> freeBytes);
        assertThat(shelf.bytes()).isEqualTo(SOME.length);
        pass(0.9);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
    }

    @Test
    void get_chunkDamagedOnTheDisk_isMissingFromThenOn() throws IOException {
        shelf.put(NAME, SOME);
        String hex = NAME.toString();
        Files.write(folder.resolve(hex.substring(0, 2)).resolve(hex), new byte[] {1, 2});
        assertThat(shelf.get(NAME)).isNull();
        assertThat(shelf.missing(List.of(NAME))).containsExactly(NAME);
    }

    private Path file() {
        String hex = NAME.toString();
        return folder.resolve(hex.substring(0, 2)).resolve(hex);
    }

    private void openAgain() throws IOException {
        shelf = new ChunkStore(folder, () -> nowNanos, () -> freeBytes);
    }

    /** After a power failure, a file may have the right name and length but not its contents. */
    @Test
    void missing_chunkOfAnEarlierProcessWithOtherBytes_isMissingAndCanBeBroughtAgain() throws IOException {
        shelf.put(NAME, SOME);
        Files.write(file(), new byte[SOME.length]);
        openAgain();
        assertThat(shelf.missing(List.of(NAME))).containsExactly(NAME);
        assertThat(shelf.bytes()).isZero();
        shelf.put(NAME, SOME);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
    }

    @Test
    void put_chunkOfAnEarlierProcessWithOtherBytes_replacesIt() throws IOException {
        shelf.put(NAME, SOME);
        Files.write(file(), new byte[1]);
        openAgain();
        shelf.put(NAME, SOME);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
        assertThat(shelf.bytes()).isEqualTo(SOME.length);
    }

    @Test
    void open_filesThatAreNoChunks_areLeftAlone() throws IOException {
        Path other = Files.write(folder.resolve("Z".repeat(2 * ChunkHash.BYTES)), SOME);
        openAgain();
        assertThat(shelf.bytes()).isZero();
        assertThat(other).exists();
    }

    /** This happens when a cleanup job empties the temporary directory. */
    @Test
    void missing_fileIsGone_isMissingAndCanBeBroughtAgain() throws IOException {
        shelf.put(NAME, SOME);
        Files.delete(file());
        assertThat(shelf.get(NAME)).isNull();
        assertThat(shelf.bytes()).isZero();
        shelf.put(NAME, SOME);
        Files.delete(file());
        assertThat(shelf.missing(List.of(NAME))).containsExactly(NAME);
        shelf.put(NAME, SOME);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
    }

    @Test
    void get_chunkThatIsBeingRead_staysForAnotherHour() throws IOException {
        shelf.put(NAME, SOME);
        pass(0.9);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
        pass(0.9);
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
    }

    @Test
    void copy_chunkOfAnotherHost_outlivesWhoDropsIt() throws IOException {
        shelf.copy(NAME, SOME);
        shelf.drop(List.of(NAME));
        assertThat(shelf.get(NAME)).isEqualTo(SOME);
        pass(1);
        assertThat(shelf.get(NAME)).isNull();
    }

    /** In any interleaving, a chunk that the store reports as present must be on disk. */
    @Test
    void put_whileOthersPutAndDropTheSame_neverPromisesWhatIsNotThere() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            Callable<Void> putAndDrop = () -> {
                for (int i = 0; i < 200; i++) {
                    shelf.put(NAME, SOME);
                    assertThat(shelf.get(NAME)).isEqualTo(SOME); // this thread still holds a reference
                    shelf.drop(List.of(NAME));
                }
                return null;
            };
            for (Future<Void> each : threads.invokeAll(Collections.nCopies(4, putAndDrop))) {
                each.get();
            }
        } finally {
            threads.shutdown();
        }
        assertThat(shelf.missing(List.of(NAME))).containsExactly(NAME);
        assertThat(shelf.bytes()).isZero();
    }

    /** The store trusts its caller's name, so this content would be missing if a read computed its hash. */
    @Test
    void get_chunkThatThisProcessHasWritten_isNotHashedAgain() throws IOException {
        byte[] other = {4, 5, 6};
        shelf.put(NAME, other);

        assertThat(shelf.get(NAME)).isEqualTo(other);
    }

    @Test
    void get_bitFlippedAfterARead_isMissing() throws IOException {
        shelf.put(NAME, SOME);
        openAgain();
        assertThat(shelf.get(NAME)).isEqualTo(SOME);

        Files.write(file(), new byte[] {1, 2, 2});

        assertThat(shelf.get(NAME)).isNull();
    }
}
