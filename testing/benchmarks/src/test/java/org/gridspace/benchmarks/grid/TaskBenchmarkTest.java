package org.gridspace.benchmarks.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.report.BenchmarkResults;
import org.gridspace.benchmarks.report.PerformanceTarget;
import org.gridspace.benchmarks.row.BenchmarkRow;
import org.gridspace.benchmarks.row.BenchmarkRows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskBenchmarkTest {
    private final BenchmarkResults results = new BenchmarkResults();

    @Test
    void run_withoutTheOtherSystemsInstalled_reportsEachAsMissing(@TempDir Path folder) throws InterruptedException {
        var options = new TaskOptions(100, folder.resolve("no-python").toString(), coordinates -> {
            throw new IllegalArgumentException("cannot find " + coordinates.get(0));
        });
        BenchmarkResults measured = new TaskBenchmark(options, line -> {})
                .run(
                        List.of(TaskRow.TRIVIAL),
                        Set.of(PeerName.GRIDSPACE, PeerName.LOCAL, PeerName.WATCHED, PeerName.THREADS),
                        1);
        assertThat(measured.metrics()).isEmpty();
        assertThat(measured.notes())
                .satisfiesExactly(
                        note -> assertThat(note)
                                .startsWith("hazelcast is missing")
                                .contains("hazelcast:5.7.0"),
                        note -> assertThat(note).startsWith("ignite is missing").contains("ignite-core:2.18.0"),
                        note -> assertThat(note).startsWith("dask is missing").contains("no-python"),
                        note -> assertThat(note).startsWith("ray is missing").contains("no-python"));
    }

    @Test
    void selectedBy_names_returnsTheTaskRowsInRunningOrder() {
        assertThat(TaskRow.selectedBy(List.of("delay", "tasks", "1ms")))
                .containsExactly(TaskRow.ONE_MILLI, TaskRow.DELAY);
        assertThat(TaskRow.selectedBy(List.of("grid"))).containsExactly(TaskRow.values());
        assertThat(TaskRow.selectedBy(List.of())).containsExactly(TaskRow.values());
    }

    @Test
    void selectedBy_namesOfSpaceRows_selectsNothing() {
        assertThat(TaskRow.selectedBy(
                        BenchmarkRows.all().stream().map(BenchmarkRow::name).toList()))
                .isEmpty();
    }

    @Test
    void steadiness_withASlowFirstPart_comparesTheOtherPartsWithTheirMedian() {
        assertThat(ContestantRun.steadiness(List.of(1.0, 200.0, 120.0, 210.0))).isEqualTo(60);
    }

    @Test
    void targets_ofFirstTasks_compareWithTheBestPeerOnceAllAreMeasured() {
        PerformanceTarget target = TaskRow.FIRST_TASKS.targets().get(0);
        Map.of(PeerName.GRIDSPACE, 5_000.0, PeerName.HAZELCAST, 1_000.0, PeerName.IGNITE, 2_000.0, PeerName.DASK, 500.0)
                .forEach((peer, rate) -> results.add("first-tasks", peer, Map.of(MeasuredQuantity.TASKS, rate)));
        assertThat(target.verdict(results)).isEqualTo(PerformanceTarget.Verdict.NOT_MEASURED);
        results.add("first-tasks", PeerName.RAY, Map.of(MeasuredQuantity.TASKS, 1_000.0));
        assertThat(target.line(results)).endsWith("NOT met (2.5)");
    }

    @Test
    void targets_ofStart_allowALimitedMultipleOfDasksTime() {
        results.add("start", PeerName.GRIDSPACE, Map.of(MeasuredQuantity.SECONDS, 2.4));
        results.add("start", PeerName.DASK, Map.of(MeasuredQuantity.SECONDS, 2.0));
        assertThat(TaskRow.START.targets().get(0).line(results)).isEqualTo("≤ 1.3 × dask: met (1.2)");
    }
}
