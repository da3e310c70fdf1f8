package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.client.SpaceClient;
import org.gridspace.disk.UserFolder;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.job.QueuedTaskEntry;
import org.junit.jupiter.api.Test;

/** Tests large tasks that reach a worker on the master's machine as files. */
class TaskFileIT {
    private static final int LENGTH = 100_000;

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
            bytes[bytes.length / 2]++;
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
}
