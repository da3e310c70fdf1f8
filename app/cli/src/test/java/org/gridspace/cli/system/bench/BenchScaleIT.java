package org.gridspace.cli.system.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the scale rows on two small grids, and checks their counts but not their times. The grids run at the same time,
 * because they mostly wait.
 */
@Tag("alone") // nodes gossip at a fixed rate, so a restart that other tests slow down counts more connections
class BenchScaleIT {
    private static final int FEW = 8;
    private static final int MANY = 32;
    private static final double MAX_GROWTH = 1.5;
    private static final Map<String, Double> FIGURES = new HashMap<>();

    @BeforeAll
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the reports go to the test's log
    static void measure(@TempDir Path folder) throws Exception {
        try (Launched few = bench(folder, FEW, "scale-idle", "scale-large");
                Launched many = bench(folder, MANY, "scale")) {
            for (Launched run : List.of(few, many)) {
                assertThat(run.awaitExit(Launched.LONGEST)).as("%s", run.err()).isZero();
                run.out().forEach(System.out::println);
            }
        }
        for (int nodes : List.of(FEW, MANY)) {
            JsonNode report =
                    new ObjectMapper().readTree(folder.resolve(nodes + ".json").toFile());
            assertThat(report.get("notAvailable")).isEmpty();
            for (JsonNode metric : report.get("metrics")) {
                FIGURES.put(
                        metric.get("work").asText() + ", "
                                + metric.get("figure").asText(),
                        metric.at("/rounds/gridspace/0").asDouble());
            }
        }
    }

    private static Launched bench(Path folder, int nodes, String... rows) {
        Stream<String> options = Stream.of("bench", "--quick", "--nodes=" + nodes, "--json=" + nodes + ".json");
        return Launched.gridspaceIn(
                folder, List.of(), Stream.concat(options, Stream.of(rows)).toArray(String[]::new));
    }

    private static Double figure(String row, int nodes, String name) {
        String key = row + ", " + nodes + " nodes, " + name;
        assertThat(FIGURES).containsKey(key);
        return FIGURES.get(key);
    }

    @ParameterizedTest
    @CsvSource({
        "scale-idle, connections/node",
        "scale-idle, threads/node",
        "scale-idle, B/s per node",
        "scale-idle, tracker threads",
        "scale-idle, tracker B/s per node",
        "scale-large, connections/node",
        "scale-large, threads/node",
        "scale-large, requests/task"
    })
    void count_withFourTimesTheNodes_staysLevel(String row, String name) {
        assertThat(figure(row, MANY, name)).isPositive().isLessThanOrEqualTo(MAX_GROWTH * figure(row, FEW, name));
    }

    @Test
    void oneTask_onAnIdleGrid_wakesAHandfulOfWorkers() {
        assertThat(figure("scale-one", MANY, "workers woken")).isBetween(1.0, 8.0);
    }

    @Test
    void tenOwners_competingForAllSlots_getEqualShares() {
        assertThat(figure("scale-owners", MANY, "% off a fair share")).isLessThanOrEqualTo(10);
    }

    @Test
    void trackerRestart_untilAllAreBack_costsAFewConnectionsPerNode() {
        assertThat(figure("scale-restart", MANY, "connections/node")).isBetween(1.0, 20.0);
    }
}
