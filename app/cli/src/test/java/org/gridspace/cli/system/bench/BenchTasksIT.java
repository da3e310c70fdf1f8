package org.gridspace.cli.system.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.testkit.ShortLivedJvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the task rows with real processes. The rows are too small for the measurements to be meaningful. */
class BenchTasksIT {
    @TempDir
    Path folder;

    @Test
    void bench_rowsThatShareAGrid_measuresEachBesideAThreadPool() throws Exception {
        assertThat(bench(
                        "new-program",
                        "first-tasks",
                        "trivial",
                        "round-trip",
                        "1ms",
                        "10ms",
                        "map",
                        "map-loop",
                        "k-means",
                        "chain",
                        "broadcast",
                        "results",
                        "straggler",
                        "call",
                        "calls",
                        "resident-k-means",
                        "stencil",
                        "search",
                        "thumbnails",
                        "folder",
                        "consume-command",
                        "consume-stream",
                        "captured"))
                .containsPattern("^grid: .* gridspace +threads\n")
                .containsPattern("(?m)^trivial, task/s .*\n  speed-up of gridspace +[0-9.]+ ×$")
                .containsPattern("sandbox level of the Gridspace workers: (full|os|jvm|process)");
    }

    @Test
    void bench_rowsWithGridsOfTheirOwn_measuresEach() throws Exception {
        assertThat(bench("start", "exit", "first-trips", "stream", "delay"))
                .containsPattern("stream, part 10, task/s +[0-9]")
                .containsPattern("stream, sandbox of worker-2, peak MB +[0-9]");
    }

    @Test
    void bench_withAConsole_measuresTheWatchedGrid() throws Exception {
        String[] arguments = {"bench", "10ms", "--quick", "--size=0.01", "--with=watched"};
        try (Launched run = Launched.gridspaceIn(folder, List.of(ShortLivedJvm.SANDBOXES), arguments)) {
            assertThat(run.awaitExit(Launched.LONGEST)).as("%s", run.err()).isZero();
            assertThat(String.join("\n", run.out())).contains("watched").containsPattern("(?m)^10ms, .*  [0-9]");
        }
    }

    @Test
    void bench_asBetweenMachines_measuresOnlyTheRowsWithLargeData() throws Exception {
        String[] arguments = {"bench", "trivial", "results", "--quick", "--size=0.01", "--with=remote"};
        try (Launched run = Launched.gridspaceIn(folder, List.of(ShortLivedJvm.SANDBOXES), arguments)) {
            assertThat(run.awaitExit(Launched.LONGEST)).as("%s", run.err()).isZero();
            assertThat(String.join("\n", run.out()))
                    .containsPattern("(?m)^results, .*  [0-9]")
                    .doesNotContainPattern("(?m)^trivial");
        }
    }

    /** Returns the report, after checking that it and the JSON file have the values of each row. */
    private String bench(String... rows) throws Exception {
        Path json = folder.resolve("results.json");
        String[] arguments = Stream.concat(
                        Stream.of("bench", "--quick", "--size=0.01", "--with=gridspace,threads", "--json=" + json),
                        Stream.of(rows))
                .toArray(String[]::new);
        try (Launched run = Launched.gridspaceIn(folder, List.of(ShortLivedJvm.SANDBOXES), arguments)) {
            assertThat(run.awaitExit(Launched.LONGEST)).as("%s", run.err()).isZero();
            String report = String.join("\n", run.out());
            assertThat(report).doesNotContain("not available", "missing");
            assertThat(rows).allSatisfy(row -> assertThat(report).containsPattern("(?m)^" + row + ", .*  [0-9]"));
            JsonNode metrics = new ObjectMapper().readTree(json.toFile()).get("metrics");
            Stream.of(rows)
                    .filter(row -> !row.matches("start|exit|new-program"))
                    .forEach(row -> assertProcessorTime(row, report, metrics));
            return report;
        }
    }

    private static void assertProcessorTime(String row, String report, JsonNode metrics) {
        String figure = row.matches("map.*|k-means|thumbnails|folder") ? "processor µs/element" : "processor µs/task";
        assertThat(report).containsPattern("(?m)^" + row + ", " + figure + " +[0-9]");
        assertThat(metrics)
                .filteredOn(metric -> metric.get("work").asText().equals(row)
                        && metric.get("figure").asText().equals(figure))
                .singleElement()
                .satisfies(metric ->
                        assertThat(metric.at("/rounds/gridspace/0").asDouble()).isPositive());
    }
}
