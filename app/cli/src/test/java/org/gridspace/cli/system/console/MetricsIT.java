package org.gridspace.cli.system.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.gridspace.cli.node.NodeAdminChannel;
import org.gridspace.cli.node.NodeFiles;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Spin;
import org.gridspace.cli.system.Talk;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridFunction;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.SmallClassPath;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the metrics of a real node and console, the dashboard and the manual's examples with {@code promtool}. */
@ExtendWith(SmallClassPath.class)
class MetricsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Path MANUAL = SourceCheckout.file("docs/operations/monitoring.md");
    private static final Path DASHBOARD = MANUAL.resolveSibling("grafana-dashboard.json");
    private static final String RETURNED = "gridspace_tasks_finished_total{outcome=\"returned\"} 5.0";

    @TempDir
    private Path folder;

    private final List<Launched> all = new ArrayList<>();

    /** Fails for 0. A lambda would initialize the test class, whose fields need the checkout, in the sandbox. */
    private record Reciprocal() implements GridFunction<Integer, Integer> {
        @Override
        public Integer apply(Integer n) {
            return 1 / n;
        }
    }

    record Order(int id) {}

    @BeforeEach
    void requirePromtool() throws InterruptedException {
        assumeTrue(Launched.shell(List.of(), "command -v promtool").awaitExit(PATIENCE) == 0, "needs promtool");
    }

    @AfterEach
    void stop() {
        all.forEach(Launched::close);
    }

    private Launched start(String line) {
        Launched launched = Launched.gridspaceIn(folder, List.of("-Dgridspace.home=" + folder), line.split(" "));
        all.add(launched);
        return launched;
    }

    private Map<String, String> order(String order) throws IOException {
        return NodeAdminChannel.order(new NodeFiles(folder), order, PATIENCE).get(0);
    }

    /** Scrapes a server until its answer contains the given lines, and returns that answer. */
    private static String awaitLines(URI server, String... lines) {
        var last = new String[1];
        await().atMost(PATIENCE).untilAsserted(() -> {
            try (InputStream in = server.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                last[0] = new String(in.readAllBytes(), UTF_8);
            }
            assertThat(last[0].lines()).contains(lines);
        });
        return last[0];
    }

    private void assertAccepted(String check, String text) throws Exception {
        Path file = Files.writeString(folder.resolve("checked"), text);
        try (Launched promtool = Launched.shell(
                List.of(), "promtool " + (check.startsWith("test") ? "" : "check ") + check + " '" + file + "'")) {
            assertThat(promtool.awaitExit(PATIENCE))
                    .as("%s %s", promtool.out(), promtool.err())
                    .isZero();
        }
    }

    private static List<String> found(String regex, int group, Path file) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(file))
                .results()
                .map((MatchResult match) -> match.group(group))
                .toList();
    }

    @Test
    void nodeAndConsole_duringAJob_serveValidMetricsWithAllSeriesOfTheDashboard() throws Exception {
        int tracker = PortReservations.reserve();
        String settings = "groups = " + folder.getFileName() + "\ntracker-port = " + tracker
                + "\nspace = render\ndata = data\nslots = 1\nhold = 60s\n";
        Files.writeString(folder.resolve("node.conf"), settings);
        Launched pages = start("console --http 0 --tracker 127.0.0.1:" + tracker);
        start("node").awaitReady();
        assertThat(order("status")).doesNotContainKey("metrics");
        Files.writeString(folder.resolve("node.conf"), settings + "metrics-port = 0\n");
        URI node = URI.create(await().atMost(PATIENCE)
                .until(() -> order("status"), status -> status.containsKey("metrics"))
                .get("metrics"));
        URI console = URI.create(pages.awaitReady().get(3) + "/metrics");

        try (Grid master = Grid.connect("jini://127.0.0.1:" + tracker + "/render")) {
            GridExecutor pool = master.executor("secret-name");
            GridExecutor unfit =
                    master.executor("unfit", JobOptions.builder().needs("gpu").build());
            try {
                for (int i = 0; i < 4; i++) {
                    pool.submit(new Spin(i, 10)).get();
                }
                assertThat(pool.map(IntStream.range(0, 96).boxed(), new Reciprocal())
                                .batch(96)
                                .outcomes())
                        .hasSize(96);
                for (int i = 0; i < 3; i++) {
                    pool.submit(new Talk(i));
                }
                unfit.submit(new Talk(0));
                master.typedSpace().write(new Order(1), TypedSpace.FOREVER);

                String ofNode = awaitLines(node, RETURNED, "gridspace_worker_accepting 1.0");
                String ofConsole = awaitLines(
                        console,
                        "gridspace_tasks{space=\"render\",state=\"running\"} 1.0",
                        "gridspace_tasks{space=\"render\",state=\"waiting\"} 3.0",
                        "gridspace_jobs{space=\"render\",state=\"running\"} 1.0",
                        "gridspace_jobs{space=\"render\",state=\"blocked\"} 1.0",
                        "gridspace_slots{state=\"busy\"} 1.0",
                        "gridspace_elements{space=\"render\",state=\"failed\"} 1.0",
                        "gridspace_elements{space=\"render\",state=\"returned\"} 99.0",
                        "gridspace_class_paused{class=\"" + Order.class.getName() + "\",space=\"render\"} 0.0",
                        "gridspace_space_replicas{space=\"render\"} 1.0");
                assertAccepted("metrics <", ofNode);
                assertAccepted("metrics <", ofConsole);
                assertThat(ofNode + ofConsole)
                        .doesNotContain("secret-name", pool.jobId().toString());
                assertThat(found("\\b(gridspace|process|jvm)_\\w+", 0, DASHBOARD))
                        .isNotEmpty()
                        .allSatisfy(name -> assertThat(ofNode + ofConsole).containsPattern("(?m)^" + name + "[ {]"));
            } finally {
                pool.shutdownNow();
                unfit.shutdownNow();
            }
        }

        Files.writeString(
                folder.resolve("node.conf"), settings.replace("slots = 1", "slots = 2") + "metrics-port = 0\n");
        awaitLines(node, "gridspace_worker_slots 2.0", RETURNED); // the worker has restarted, but not its counters
    }

    @Test
    void dashboard_queries_areValid() throws Exception {
        var json = new ObjectMapper();
        List<Map<String, String>> rules = json.readTree(DASHBOARD.toFile()).findValuesAsText("expr").stream()
                .map(query -> Map.of("record", "panel", "expr", query.replace("$__rate_interval", "1m")))
                .toList();

        assertThat(rules).isNotEmpty();
        assertAccepted(
                "rules --lint=none",
                json.writeValueAsString(Map.of("groups", List.of(Map.of("name", "all", "rules", rules)))));
    }

    @Test
    void manual_configurationAndAlertRules_areValid() throws Exception {
        List<String> examples = found("(?s)```yaml\n(.*?)```", 1, MANUAL);

        assertThat(examples).hasSize(2);
        assertAccepted("config --syntax-only", examples.get(0));
        assertAccepted("rules", examples.get(1));
    }

    /** In the tests' series, one class or space has each trouble, and the others are healthy or only data. */
    @ParameterizedTest
    @ValueSource(strings = {"queue-rules-test.yml", "outage-rules-test.yml"})
    void manual_rules_fireForTheirCauseAlone(String series) throws Exception {
        Files.writeString(
                folder.resolve("rules.yml"),
                found("(?s)```yaml\n(.*?)```", 1, MANUAL).get(1));
        try (InputStream test = MetricsIT.class.getResourceAsStream(series)) {
            assertAccepted("test rules", new String(test.readAllBytes(), UTF_8));
        }
    }
}
