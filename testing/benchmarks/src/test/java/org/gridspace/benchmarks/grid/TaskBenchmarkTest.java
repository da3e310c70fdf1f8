package org.gridspace.benchmarks.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.report.BenchmarkResults;
import org.gridspace.benchmarks.row.BenchmarkRow;
import org.gridspace.benchmarks.row.BenchmarkRows;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TaskBenchmarkTest {
    @Test
    void run_withoutTheOtherSystemsInstalled_reportsEachAsMissing(@TempDir Path folder) throws InterruptedException {
        var options = new TaskOptions(100, folder.resolve("no-python").toString(), coordinates -> {
            throw new IllegalArgumentException("cannot find " + coordinates.get(0));
        });
        BenchmarkResults measured = new TaskBenchmark(options, line -> {})
                .run(
                        List.of(TaskRow.TRIVIAL),
                        Set.of(PeerName.GRIDSPACE, PeerName.LOCAL, PeerName.REMOTE, PeerName.WATCHED, PeerName.THREADS),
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
    void isWarm_ofRowsThatMeasureANewProgram_isFalse() {
        assertThat(TaskRow.selectedBy(List.of("start", "exit", "new-program", "first-tasks", "first-trips")))
                .hasSize(5)
                .allMatch(TaskRow::isCold)
                .noneMatch(TaskRow::isWarm);
    }

    @Test
    void steadiness_withASlowFirstPart_comparesTheOtherPartsWithTheirMedian() {
        assertThat(ContestantRun.steadiness(List.of(1.0, 200.0, 120.0, 210.0))).isEqualTo(60);
    }
}
