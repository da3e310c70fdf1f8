package org.gridspace.cli.system.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.gridspace.cli.system.examples.GuideProgramsIT.program;
import static org.gridspace.cli.system.examples.GuideProgramsIT.with;

import java.nio.file.Files;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.keys.Role;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the recipes on scheduling, secrets and untrusted results. The programs belong to bob, and the workers to other owners. */
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // the programs print
class GuideWorkersIT extends GuideTerminal {
    private static final String SHOW = """
            static void show(Grid grid, JobOptions options, GridCallable<Object> task) throws Exception {
                try (GridExecutor pool = grid.executor("guide", options)) {
                    System.out.println(pool.submit(task).get());
                } catch (ExecutionException e) {
                    System.out.println(e.getCause().toString().replace('\\n', ' '));
                }
            }
            """;

    private Walkthrough scheduling;

    @BeforeEach
    void startSecuredGrid() throws Exception {
        scheduling = guide("scheduling");
        var keys = new KeyFolders(folder.resolve("keys"));
        var tracker = new HostPort("127.0.0.1", 4160);
        keys.found();
        keys.join("host", Set.of(Role.HOST), tracker);
        keys.join("bob", Set.of(Role.USER), tracker);
        keys.join("lab-b", Set.of(Role.LENDER), tracker);
        keys.join("lab-c", Set.of(Role.LENDER), tracker);
        startAs("admin", "gridspace tracker").awaitReady();
        startAs("host", "gridspace space render").awaitReady();
    }

    private Launched startAs(String member, String command) {
        return start("GRIDSPACE_KEYS='" + folder.resolve("keys/" + member) + "' " + command);
    }

    private List<String> runProgram(String options, String statements) throws Exception {
        save("Guide.java", program(SHOW, with("Grid grid = Grid.connect()", statements)));
        return finish(startAs("bob", "gridspace run --space render " + options + " Guide.java"), 0);
    }

    private void awaitLine(String command, String pattern) {
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(finish(startAs("bob", command), 0)).anyMatch(line -> line.matches(pattern)));
    }

    @Test
    void jobs_withNeedsTrustOrAQuorum_runOnTheWorkersThatQualify() throws Exception {
        String policy = Files.readString(SourceCheckout.file("policy/worker.policy"));
        save("large.policy", policy.replace("\"256m\"", "\"4g\""));
        Launched large = startAs("lab-c", "gridspace worker --label gpu --slots 2 --policy large.policy --memory 12g");
        String partner =
                startAs("lab-b", "gridspace worker --slots 1").awaitReady().get(2);
        String gpu = large.awaitReady().get(2);
        String steps =
                scheduling.blockAfter("## Require particular workers").replace(".build()", ".anyWorker().build()")
                        + scheduling.blockAfter("## Choose which workers a job trusts")
                        + scheduling.blockAfter("## Verify results with a quorum")
                        + """
                for (JobOptions each : List.of(options, withPartner)) {
                    try (GridExecutor pool = grid.executor("guide", each)) {
                        var tasks = Stream.generate(() -> pool.submit(() -> Math.round(Runtime.getRuntime().maxMemory() / 1e9))).limit(6).toList();
                        tasks.stream().map(task -> (task.join() >= 4) + " " + task.worker().get()).distinct().forEach(System.out::println);
                    }
                }
                GridCallable<Object> noisy = () -> 1 + System.nanoTime() % 1_000_000 * 1e-15;
                show(grid, exact, () -> 7 * 7);
                show(grid, exact, noisy);
                show(grid, approximate, noisy);
                """;

        assertThat(runProgram("", steps))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("true " + gpu),
                        line -> assertThat(line).isEqualTo("false " + partner),
                        line -> assertThat(line).isEqualTo("49"),
                        line -> assertThat(line).contains("TaskFailed"),
                        line -> assertThat(line).startsWith("1.0"));
    }

    @Test
    void untrustedWorker_withAShareForBob_getsAndReturnsOnlyWhatTheJobAdds() throws Exception {
        startAs("lab-b", scheduling.blockAfter("## Give an owner a larger share"))
                .awaitReady();
        save("logback.xml", "<configuration/>");
        String secrets = guide("captured-values").blockAfter("## Secrets") + "show(grid, options, found);";
        String steps = """
                System.setProperty("db.url", "jdbc:h2:shop?password=MOCK");
                System.setProperty("db.pass", "MOCK");
                GridCallable<Object> found = () -> List.of(
                        Guide.class.getResourceAsStream("/logback.xml") != null,
                        System.getProperty("db.url") != null,
                        System.getProperty("db.pass") != null);
                GridCallable<Object> link = () -> Path.of("/marker").toUri().toURL();
                show(grid, JobOptions.standard(), found);
                { %s }
                { %s }
                show(grid, JobOptions.standard(), link);
                %s
                show(grid, options, link);
                """.formatted(
                        secrets.replace(".trust(\"lab-b\")", ""),
                        secrets,
                        guide("untrusted-results").blockAfter("## Accept more classes"));

        assertThat(runProgram("--any-worker", steps))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("[false, false, false]"),
                        line -> assertThat(line).isEqualTo("[true, true, false]"),
                        line -> assertThat(line).isEqualTo("[true, true, true]"),
                        line -> assertThat(line).contains("TaskFailed", "acceptResults", "java.net.URL"),
                        line -> assertThat(line).isEqualTo("file:/marker"));
        awaitLine("gridspace shares", "\\w{8} of lab-b +bob +3 .*");
    }

    @Test
    void workerForTheNight_atNoon_takesNoTasks() {
        ZoneOffset noon = ZoneOffset.ofHours(12 - LocalTime.now(ZoneOffset.UTC).getHour());

        startAs(
                        "lab-b",
                        "JDK_JAVA_OPTIONS=-Duser.timezone=GMT" + noon.getId().replace("Z", "") + " "
                                + scheduling.blockAfter("## Run a worker only while its machine is idle"))
                .awaitReady();

        awaitLine("gridspace workers", ".*outside its working hours, 19:00.07:00.*");
    }
}
