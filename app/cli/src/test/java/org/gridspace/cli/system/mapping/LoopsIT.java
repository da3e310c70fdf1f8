package org.gridspace.cli.system.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.gridspace.cli.system.mapping.LoopProgram.LARGE_BYTES;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import org.gridspace.cli.system.LargeDataGrid;
import org.gridspace.cli.system.LargeDataGrid.Job;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.mapping.LoopProgram.Loop;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that loops leave nothing behind in their program, or in a host and a worker that outlive the job. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // the figures belong in the test's log
class LoopsIT {
    private static final long HEAP_TOLERANCE_BYTES = 2_000_000;
    private static final long DISK_TOLERANCE_BYTES = 500_000;
    private static final long FILE_TOLERANCE = 50;

    private Path folder;
    private LargeDataGrid grid;
    private Launched host;
    private Launched worker;

    private record Usage(List<ProcessHandle> sandboxes, Map<String, Long> heapBytes, long files, long diskBytes) {}

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        grid = new LargeDataGrid(folder, 64, "127.0.0.1:" + PortReservations.reserve());
        host = grid.startSource(List.of());
        worker = grid.startWorker("worker", List.of(), "");
        worker.awaitReady();
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    /** Runs first, because a later job copies its class path to disk only after 10 s, which would look like growth. */
    @Order(1)
    @Test
    void loop_ofAThousandBroadcastsAndMappings_hasLevelUsage() throws Exception {
        Job job = grid.startJob(List.of(), LoopProgram.class, Loop.SMALL.name());

        Usage early = usageAfter(LoopProgram.WARM_ROUNDS, job);
        Usage late = usageAfter(LoopProgram.ROUNDS, job);
        job.begin("exit");
        job.finish();

        assertThat(late.sandboxes).isNotEmpty().isSubsetOf(early.sandboxes);
        assertThat(late.files).isLessThan(early.files + FILE_TOLERANCE);
        assertThat(late.diskBytes).isLessThan(early.diskBytes + DISK_TOLERANCE_BYTES);
        early.heapBytes.forEach((process, bytes) -> assertThat(late.heapBytes.get(process))
                .as("heap of the %s", process)
                .isLessThan(bytes + HEAP_TOLERANCE_BYTES));
    }

    @ParameterizedTest
    @EnumSource(names = {"RELEASED", "DROPPED", "DROPPED_IN_FACTORY", "CAPTURED"})
    void loop_withALargeValuePerRound_keepsFewOnDiskAndNoneAfterTheJob(Loop loop) throws Exception {
        Job job = grid.startJob(List.of(), LoopProgram.class, loop.name());
        job.await("started");
        long before = diskBytes();

        job.begin("rounds");
        long peak = peakDiskBytes(job) - before;

        System.out.printf("%s: at most %,d bytes on disk%n", loop, peak);
        assertThat(peak).isBetween(LARGE_BYTES / 2, 20 * LARGE_BYTES);
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(diskBytes() - before).isLessThan(DISK_TOLERANCE_BYTES));
        System.out.printf("%s: %,d bytes after the job%n", loop, diskBytes() - before);
        job.begin("exit");
        job.finish();
    }

    private Usage usageAfter(int round, Job job) throws IOException {
        Map<String, Long> heapBytes = Map.of(
                "sandbox", job.await("round " + round),
                "program", ResourceUsage.liveHeapBytes(job.program()),
                "host", ResourceUsage.liveHeapBytes(host),
                "worker", ResourceUsage.liveHeapBytes(worker));
        LongSummaryStatistics files = ResourceUsage.fileSizes(folder);
        var usage = new Usage(worker.descendants(), heapBytes, files.getCount(), files.getSum());
        System.out.printf("Round %d: %s%n", round, usage);
        job.begin("rounds");
        return usage;
    }

    /** Samples the disk use until the program has closed its executor. */
    private long peakDiskBytes(Job job) {
        var samples = new LongSummaryStatistics();
        await().atMost(Launched.LONGEST)
                .pollInterval(Duration.ofMillis(100))
                .pollInSameThread()
                .until(() -> {
                    samples.accept(diskBytes());
                    return job.program().out().size() > 1
                            || !job.program().process().isAlive();
                });
        job.await("closed");
        return samples.getMax();
    }

    private long diskBytes() {
        return ResourceUsage.fileSizes(folder).getSum();
    }
}
