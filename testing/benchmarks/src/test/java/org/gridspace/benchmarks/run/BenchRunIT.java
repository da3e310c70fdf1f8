package org.gridspace.benchmarks.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.gridspace.benchmarks.peer.PeerName;
import org.gridspace.benchmarks.row.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real processes, as little work as possible: what is measured here says nothing about speed. */
@Tag("alone") // its many processes starve the tests beside it
class BenchRunIT {
    private static final Scale TINY = new Scale(2, 20, List.of(100L), 20, 5, 20, 50, 5, 30);
    private static final Scale ONCE = new Scale(1, 20, List.of(100L), 20, 5, 20, 50, 5, 30);

    @Test
    void run_besideOutrigger_measuresBothAndLeavesNoProcess() throws Exception {
        String table = run("write-take", EnumSet.of(PeerName.OUTRIGGER_FLAT, PeerName.REDIS));
        assertThat(table).doesNotContain("not available");
        assertThat(table.lines().filter(line -> line.startsWith("write + take, 16 threads, op/s")))
                .singleElement()
                .asString()
                .containsPattern("op/s +[0-9.]+ ?[k]? \\(.* [0-9.]+ ?[k]? \\(.*≥ 20 × outrigger: (NOT )?met");
        assertThat(table.lines().findFirst().orElseThrow())
                .containsSubsequence("gridspace", "outrigger", "raw tcp", "ratio to outrigger", "to reach");
        assertThat(ProcessHandle.current().descendants()).isEmpty();
    }

    @Test
    void run_ourselvesAlone_measuresWhatNeedsNobodyElse() throws Exception {
        String table = run(
                "hand-off",
                EnumSet.of(PeerName.OUTRIGGER, PeerName.OUTRIGGER_FLAT, PeerName.REDIS, PeerName.TCP, PeerName.JVM));
        assertThat(table).containsPattern("2 processes, p50 µs +[0-9.]+");
        assertThat(table).contains("≥ 5 × outrigger: not measured");
        assertThat(ProcessHandle.current().descendants()).isEmpty();
    }

    @Test
    void run_counter_countsExactlyFromSeveralProcesses() throws Exception {
        String table = run("counter", EnumSet.of(PeerName.OUTRIGGER, PeerName.OUTRIGGER_FLAT));
        assertThat(table).containsPattern("4 processes, op/s +[0-9.]+").doesNotContain("not available");
        assertThat(table).containsPattern("read, 1 process, requests/op +0 .*met");
        assertThat(ProcessHandle.current().descendants()).isEmpty();
    }

    @Test
    void run_sandbox_namesItsLevelAndComparesProcessorTime() throws Exception {
        String table = run("sandbox", Set.of());
        assertThat(table).containsPattern("sandbox level: (full|os|jvm|process)");
        assertThat(table.lines().filter(line -> line.startsWith("sandbox, a task that computes, processor ms a task")))
                .singleElement()
                .asString()
                .containsPattern("≥ 0.97[0-9]* × plain jvm: (NOT )?met");
        assertThat(ProcessHandle.current().descendants()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"replicated", "durable-latency", "idle", "restart", "failover", "garbage", "encrypted"})
    void run_ofRowsWithServersOfTheirOwn_measuresAllAndLeavesNoProcess(String row) throws Exception {
        String table = run(row, Set.of(), ONCE);
        assertThat(table).contains(" met").doesNotContain("not available").doesNotContain("not measured");
        assertThat(ProcessHandle.current().descendants()).isEmpty();
    }

    private static String run(String row, Set<PeerName> without) throws Exception {
        return run(row, without, TINY);
    }

    private static String run(String row, Set<PeerName> without, Scale scale) throws Exception {
        var text = new StringWriter();
        try (var out = new PrintWriter(text)) {
            boolean reached = new BenchRun(new BenchOptions(List.of(row), scale, without, null), out, line -> {}).run();
            assertThat(reached)
                    .isEqualTo(!text.toString().contains("NOT met")
                            && !text.toString().contains("not measured"));
        }
        return text.toString();
    }
}
