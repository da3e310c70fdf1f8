package org.gridspace.worker.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.gridspace.client.SpaceClient;
import org.gridspace.disk.UserFolder;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFile;
import org.gridspace.task.JobSpace;
import org.gridspace.worker.TestGrid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests large tasks that reach a worker on the master's machine as files. */
class TaskFileIT {
    private static final int LENGTH = 100_000;
    private static final long CRC_32C_POLYNOMIAL = 0x1_05EC_76F1L;
    private static final int FILE_BYTES = 2 << 20;

    private static final class BadFileException extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final GridFile file;

        BadFileException(GridFile file) {
            this.file = file;
        }
    }

    private record ThroughSubtask(GridFile file) implements GridCallable<Long> {
        @Override
        public Long call() throws Exception {
            return checksumOf(JobSpace.current().submit(() -> file).get());
        }
    }

    private static long checksumOf(byte[] bytes) {
        var checksum = new CRC32C();
        checksum.update(bytes);
        return checksum.getValue();
    }

    private static long checksumOf(GridFile file) throws IOException {
        return checksumOf(Files.readAllBytes(file.path()));
    }

    private static GridFile newFile(Path folder, int seed) throws IOException {
        byte[] bytes = new byte[FILE_BYTES];
        new Random(seed).nextBytes(bytes);
        return GridFile.of(Files.write(folder.resolve(seed + ".bin"), bytes));
    }

    private static boolean isCarried(GridExecutor pool, GridFile file) throws Exception {
        return pool.submit(() -> file.content().hasBytes()).get();
    }

    private static GridFuture<Long> submitSum(GridExecutor pool, long seed) {
        long[] values = new Random(seed).longs(LENGTH).toArray();
        return pool.submit(() -> LongStream.of(values).sum());
    }

    private static long sum(long seed) {
        return new Random(seed).longs(LENGTH).sum();
    }

    private static QueuedTaskEntry queued(SpaceClient client, int number) throws Exception {
        var template = new QueuedTaskEntry();
        template.number = number;
        return client.read(template, TestGrid.PATIENCE.toMillis())
                .future()
                .get()
                .orElseThrow();
    }

    private static Path fileOf(QueuedTaskEntry entry) throws IOException {
        Path results = UserFolder.gridspaceDirectory().resolve("results");
        try (Stream<Path> folders = Files.list(results)) {
            return folders.map(folder -> folder.resolve("task-" + Long.toHexString(entry.attempt)))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void stopWorkers(TestGrid grid) throws InterruptedException {
        for (Process worker : grid.workers()) {
            worker.toHandle().destroy();
            worker.waitFor();
        }
    }

    @Test
    void submit_afterALocalResult_passesAFile_untilOneCannotBeUsed() throws Exception {
        try (TestGrid testGrid = TestGrid.start();
                SpaceClient client = testGrid.client();
                Grid grid = testGrid.connect();
                GridExecutor pool = grid.executor("files")) {
            GridFuture<Long> first = submitSum(pool, 0);
            assertThat(queued(client, 0).task).as("no worker is known").isNotNull();
            testGrid.startWorkers(1);
            assertThat(first.get()).isEqualTo(sum(0));
            stopWorkers(testGrid);

            GridFuture<Long> intact = submitSum(pool, 1);
            GridFuture<Long> changed = submitSum(pool, 2);
            GridFuture<Long> deleted = submitSum(pool, 3);
            assertThat(queued(client, 1).task).isNull();
            Path intactFile = fileOf(queued(client, 1));
            assertThat(Files.getPosixFilePermissions(intactFile))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
            Path changedFile = fileOf(queued(client, 2));
            byte[] bytes = Files.readAllBytes(changedFile);
            long checksum = checksumOf(bytes);
            ByteBuffer forged = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
            forged.putLong(bytes.length / 2, forged.getLong(bytes.length / 2) ^ CRC_32C_POLYNOMIAL);
            assertThat(checksumOf(bytes))
                    .as("a checksum would not notice the change")
                    .isEqualTo(checksum);
            Files.write(changedFile, bytes);
            Files.delete(fileOf(queued(client, 3)));
            testGrid.startWorkers(1);

            assertThat(List.of(intact.get(), changed.get(), deleted.get())).containsExactly(sum(1), sum(2), sum(3));
            await().until(() -> Files.notExists(intactFile) && Files.notExists(changedFile));
            stopWorkers(testGrid);
            GridFuture<Long> last = submitSum(pool, 4);
            assertThat(queued(client, 4).task).as("a file was refused").isNotNull();
            last.cancel(false);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "permission org.gridspace.policy.SandboxPermission \"everythingInside\";"})
    void submit_fileInsideItsFirstTask_countsTowardNoLimit(String grant, @TempDir Path folder) throws Exception {
        String limits = Stream.of("scratch", "file-size", "result", "result-files")
                .map(name -> "permission org.gridspace.policy.ResourcePermission \"" + name + "\", \"1m\";")
                .collect(Collectors.joining());
        try (TestGrid testGrid = TestGrid.start();
                Grid grid = testGrid.connect();
                GridExecutor pool = grid.executor("carried")) {
            testGrid.startWorkers(
                    1, Files.writeString(folder.resolve("tight.policy"), "grant {" + grant + limits + "};"));
            assertThat(isCarried(pool, newFile(folder, 0)))
                    .as("no worker is known")
                    .isFalse();
            GridFile file = newFile(folder, 1);

            List<Object> result = pool.submit(
                            () -> List.<Object>of(file.content().hasBytes(), checksumOf(file), file))
                    .get();

            assertThat(result).containsExactly(true, checksumOf(file), file);
            assertThat(((GridFile) result.get(2)).path()).isEqualTo(file.path());
            GridFile bad = newFile(folder, 5);
            assertThatThrownBy(pool.submit(() -> {
                        throw new BadFileException(bad);
                    })::get)
                    .cause()
                    .isInstanceOfSatisfying(
                            BadFileException.class,
                            thrown -> assertThat(thrown.file).isEqualTo(bad));
            GridFile saved = newFile(folder, 6);
            assertThat(pool.submit(() -> {
                                JobSpace.current().checkpoint(saved);
                                return saved.content().hasBytes();
                            })
                            .get())
                    .isFalse();
            GridFile passed = newFile(folder, 7);
            assertThat(pool.submit(new ThroughSubtask(passed)).get()).isEqualTo(checksumOf(passed));
            GridFile made = pool.submit(() -> GridFile.write("made", out -> out.write(new byte[FILE_BYTES / 4])))
                    .get();
            assertThat(pool.submit(() -> made).get()).isEqualTo(made);
            assertThat(isCarried(pool, file)).as("later tasks share a blob").isFalse();

            List<GridFile> files = List.of(newFile(folder, 2), newFile(folder, 3), newFile(folder, 4));
            assertThat(pool.map(files, each -> new ArrayList<>(List.of(each)))
                            .batch(3)
                            .toList())
                    .extracting(each -> each.get(0).path())
                    .isEqualTo(files.stream().map(GridFile::path).toList());
        }
    }

    @Test
    void submit_manyWaitingFiles_keepsFewOfThemInMemory(@TempDir Path folder) throws Exception {
        try (TestGrid testGrid = TestGrid.start();
                Grid grid = testGrid.connect();
                GridExecutor pool = grid.executor("waiting")) {
            testGrid.startWorkers(1);
            submitSum(pool, 0).get();
            stopWorkers(testGrid);
            List<GridFuture<Boolean>> carried = new ArrayList<>();
            for (int i = 0; i < 34; i++) {
                GridFile file = newFile(folder, i);
                carried.add(pool.submit(() -> file.content().hasBytes()));
            }
            testGrid.startWorkers(1);

            assertThat(carried.stream().filter(GridFuture::join).count()).isBetween(1L, 32L);
            assertThat(isCarried(pool, newFile(folder, 34))).isTrue();
        }
    }
}
