package org.gridspace.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Map;
import org.gridspace.benchmarks.order.MeasuredQuantity;
import org.gridspace.benchmarks.peer.PeerName;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTableTest {
    private final BenchmarkResults results = new BenchmarkResults();

    @BeforeEach
    void measure() {
        results.add(
                "write", PeerName.GRIDSPACE, Map.of(MeasuredQuantity.OPERATIONS, 20_000.0, MeasuredQuantity.P50, 50.0));
        results.add(
                "write", PeerName.GRIDSPACE, Map.of(MeasuredQuantity.OPERATIONS, 22_000.0, MeasuredQuantity.P50, 40.0));
        results.add(
                "write", PeerName.OUTRIGGER, Map.of(MeasuredQuantity.OPERATIONS, 4_000.0, MeasuredQuantity.P50, 200.0));
        results.add(
                "write", PeerName.OUTRIGGER, Map.of(MeasuredQuantity.OPERATIONS, 4_000.0, MeasuredQuantity.P50, 200.0));
        results.unavailable("batch", PeerName.GRIDSPACE, "there are none");
    }

    @Test
    void print_always_hasColumnsOfThoseThatWereMeasured() {
        var text = new StringWriter();
        ReportTable.print(new PrintWriter(text), "median (range over the rounds)", results);
        assertThat(text.toString().lines())
                .containsExactly(
                        "median (range over the rounds)  gridspace         outrigger",
                        "write, op/s                     21 k (20 k–22 k)  4000",
                        "  speed-up of gridspace                           5.25 ×",
                        "write, p50 µs                   45 (40–50)        200",
                        "  speed-up of gridspace                           4.5 ×",
                        "batch, gridspace: not available: there are none");
    }

    @Test
    void print_withSeveralPeers_showsTheFactorByWhichGridspaceIsBetter() {
        var tasks = new BenchmarkResults();
        Map.of(PeerName.GRIDSPACE, 9_000.0, PeerName.THREADS, 90_000.0, PeerName.RAY, 1_000.0)
                .forEach((peer, rate) -> tasks.add("trivial", peer, Map.of(MeasuredQuantity.TASKS, rate)));
        Map.of(PeerName.GRIDSPACE, 2.0, PeerName.RAY, 3.0)
                .forEach((peer, seconds) -> tasks.add("chain", peer, Map.of(MeasuredQuantity.SECONDS, seconds)));
        tasks.add("delay", PeerName.GRIDSPACE, Map.of(MeasuredQuantity.BUSY, 90.0));
        tasks.addNote("dask is missing");
        var text = new StringWriter();
        ReportTable.print(new PrintWriter(text), "grid", tasks);
        assertThat(text.toString().lines())
                .containsExactly(
                        "grid                     gridspace  threads  ray",
                        "trivial, task/s          9000       90 k     1000",
                        "  speed-up of gridspace             0.1 ×    9 ×",
                        "chain, s                 2          –        3",
                        "  speed-up of gridspace                      1.5 ×",
                        "delay, % busy            90         –        –",
                        "dask is missing");
    }

    @Test
    void json_always_hasEveryRoundAndTheFieldsOfEarlierReleases(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("bench.json");
        JsonReportWriter.write(file, results);
        JsonNode all = new ObjectMapper().readTree(file.toFile());
        JsonNode first = all.get("metrics").get(0);
        assertThat(first.get("rounds").get("gridspace").get(1).asDouble()).isEqualTo(22_000);
        assertThat(first.get("ratioToOutrigger").get("median").asDouble()).isEqualTo(5.25);
        assertThat(first.get("ratios").get("outrigger").get("median").asDouble())
                .isEqualTo(5.25);
        assertThat(all.get("targets").toString()).isEqualTo("[]");
        assertThat(all.get("notAvailable").get(0).asText())
                .isEqualTo("batch, gridspace: not available: there are none");
    }
}
