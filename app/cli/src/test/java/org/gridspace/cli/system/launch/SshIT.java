package org.gridspace.cli.system.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.awt.image.BufferedImage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.gridspace.cli.system.Lab;
import org.gridspace.cli.system.Launched;
import org.gridspace.examples.thumbnails.Thumbnails;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.Workers;
import org.gridspace.task.GridFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests workers that are launched through a real sshd. No test may leave a process behind. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SshIT {
    private static final boolean IS_LARGE = "large".equals(System.getProperty("files"));

    private Lab lab;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        lab = new Lab(folder, false);
    }

    @AfterEach
    void nothingRemains() {
        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(lab.processes()).isEmpty());
    }

    @AfterAll
    void stop() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    private long sentBytes() throws Exception {
        return Long.parseLong(lab.run("awk '$1 == \"lan:\" { print $10 }' /proc/net/dev"));
    }

    @Test
    void wholeJob_runsOnTheHostsThatWork_whichShareALargeInput() throws Exception {
        try (var source = SshIT.class.getResourceAsStream("Whole.java")) {
            Files.copy(source, lab.work().resolve("Whole.java"));
        }
        try (Launched run = lab.gridspace("run", "--ssh", "absent,m4,m1,m2,inner", "--slots", "1", "Whole.java")) {
            run.awaitOut("WAITING");
            await().atMost(Lab.PATIENCE)
                    .until(() -> run.err().stream()
                                    .filter(line -> line.matches(".*(absent|m4|inner): .*"))
                                    .count()
                            == 3);
            long before = sentBytes();
            run.process().getOutputStream().close();

            assertThat(run.awaitExit(Lab.PATIENCE)).isZero();
            assertThat(run.out()).containsExactly("338350", "5050", "WAITING", "true");
            assertThat(lab.work().resolve("out.txt")).hasContent("TEXT");
            assertThat(run.err())
                    .filteredOn(line -> line.contains("absent:"))
                    .singleElement()
                    .asString()
                    .contains("`ssh absent true`");
            assertThat(run.err())
                    .filteredOn(line -> line.contains("m4:"))
                    .singleElement()
                    .asString()
                    .contains("Install Java 25");
            assertThat(run.err())
                    .filteredOn(line -> line.contains("inner:"))
                    .singleElement()
                    .asString()
                    .contains("level process");
            assertThat(run.err()).noneMatch(line -> line.contains("m2:"));
            assertThat(sentBytes() - before).isBetween(60L << 20, 130L << 20);
        }
    }

    @Test
    void each_sendsAndReturnsFilesOfAnyName_andSendsItsJarsOnce() throws Exception {
        Files.writeString(lab.work().resolve("it's $(a) b.in"), "text ");
        try (Launched each = lab.gridspace(
                "each",
                "--ssh",
                "m2",
                "--transferfile",
                "{}",
                "--return",
                "{.}.out",
                "{ cat {}; hostname; } > {.}.out",
                ":::",
                "it's $(a) b.in")) {
            assertThat(each.awaitExit(Lab.PATIENCE)).as("%s", each.err()).isZero();
            assertThat(each.err()).isEmpty();
            assertThat(lab.work().resolve("it's $(a) b.out")).hasContent("text m2");
        }
        long before = sentBytes();
        try (Launched again = lab.gridspace("each", "--ssh", "m2", "true", ":::", "1")) {
            assertThat(again.awaitExit(Lab.PATIENCE)).isZero();
            assertThat(sentBytes() - before).as("the jars are cached").isLessThan(1 << 20);
        }
    }

    /** With {@code -Dfiles=large}, the output has 3 GiB. */
    @Test
    void largeOutput_comesBack() throws Exception {
        long bytes = IS_LARGE ? 3L << 30 : 30 << 20;
        try (Launched each = lab.gridspace(
                "each", "--ssh", "m1", "--return", "{}", "yes | head -c " + bytes + " > {}", ":::", "large")) {
            assertThat(each.awaitExit(Launched.LONGEST)).as("%s", each.err()).isZero();
            assertThat(lab.run("yes | head -c " + bytes + " | cmp - large && rm large && echo equal"))
                    .isEqualTo("equal");
        }
    }

    /** Makes the given number of thumbnails twice: in a loop, and on two machines. */
    public static final class ThumbnailProgram {
        public static void main(String[] args) throws Exception {
            var random = new Random(1);
            Path pictures = Files.createDirectory(Path.of("pictures"));
            for (int i = 0; i < Integer.parseInt(args[0]); i++) {
                var image = new BufferedImage(500, 300, BufferedImage.TYPE_INT_RGB);
                image.setRGB(0, 0, 500, 300, random.ints(500 * 300).toArray(), 0, 500);
                ImageIO.write(image, "bmp", pictures.resolve(i + ".bmp").toFile());
            }
            for (GridFile picture : GridFile.list(pictures, "*").toList()) {
                Thumbnails.of(picture, 400).saveIn(Path.of("expected"));
            }
            try (Grid grid = Grid.launch(Workers.ssh("m1", "m2").slots(1));
                    GridExecutor pool = grid.executor("thumbnails")) {
                pool.map(GridFile.list(pictures, "*"), picture -> Thumbnails.of(picture, 400)).stream()
                        .forEach(thumbnail -> thumbnail.saveIn(Path.of("thumbnails")));
            }
        }
    }

    @Test
    void thumbnails_whileAWorkerIsKilled_areNeverSeenIncomplete() throws Exception {
        Path made = lab.work().resolve("thumbnails");
        Set<String> seen = new HashSet<>();
        try (Launched program = lab.start(ThumbnailProgram.class, IS_LARGE ? "3000" : "200")) {
            await().atMost(Launched.LONGEST).pollInterval(Duration.ofMillis(2)).until(() -> {
                boolean hasEnded = !program.process().isAlive();
                for (String name : Objects.requireNonNullElse(made.toFile().list(), new String[0])) {
                    if (!name.startsWith(".") && seen.add(name)) {
                        assertThat(made.resolve(name))
                                .hasSameBinaryContentAs(
                                        lab.work().resolve("expected").resolve(name));
                        if (seen.size() == 20) {
                            lab.run("pkill -KILL -o -u tester -f LaunchedWorkerMain");
                        }
                    }
                }
                return hasEnded;
            });

            assertThat(program.awaitExit(Lab.PATIENCE)).as("%s", program.err()).isZero();
            assertThat(program.err()).anyMatch(line -> line.contains("lost a worker"));
            assertThat(made.toFile().list()).hasSize(IS_LARGE ? 3_000 : 200).containsOnlyOnceElementsOf(seen);
        }
    }

    @Test
    void detachedProgram_isListedWithItsJobAndCanBeCancelled() throws Exception {
        try (Launched run = lab.gridspace("run", "--ssh", "m1", "--detach", "primes", "--limit", "1e11")) {
            assertThat(run.awaitExit(Lab.PATIENCE)).as("%s", run.err()).isZero();
            String id = run.out().get(0).split(" ")[0];
            await().untilAsserted(() -> {
                try (Launched jobs = lab.gridspace("jobs")) {
                    jobs.awaitExit(Lab.PATIENCE);
                    assertThat(jobs.out()).anyMatch(line -> line.contains(" local ") && line.contains("open"));
                }
            });
            try (Launched cancel = lab.gridspace("cancel", id)) {
                assertThat(cancel.awaitExit(Lab.PATIENCE)).isZero();
                assertThat(cancel.out()).singleElement().asString().endsWith("was cancelled");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pkill -KILL -x ssh", "ip link set m1 down"})
    void cutConnection_losesAndDoublesNothing(String cut) throws Exception {
        List<String> numbers =
                IntStream.range(0, 30).mapToObj(Integer::toString).toList();
        Files.write(lab.work().resolve("numbers"), numbers);
        try (Launched each = lab.gridspace("each", "--ssh", "m1", "sleep 0.2; echo {}", "::::", "numbers")) {
            each.awaitOut("");
            lab.run(cut);
            await().atMost(Lab.PATIENCE)
                    .until(() -> each.err().stream().anyMatch(line -> line.contains("lost a worker")));
            lab.run("ip link set m1 up");

            assertThat(each.awaitExit(Lab.PATIENCE)).as("%s", each.err()).isZero();
            assertThat(each.out()).containsExactlyInAnyOrderElementsOf(numbers);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "KILL"})
    void signal_endsTheWorkerAndItsCommands(String signal) throws Exception {
        try (Launched each = lab.gridspace("each", "--ssh", "m1", "sleep", ":::", "987")) {
            await().atMost(Lab.PATIENCE).until(() -> lab.processes().contains("sleep 987"));

            Lab.signal(each, signal);

            each.awaitExit(Lab.PATIENCE);
        }
    }

    @Test
    void killedWorker_leavesNoCommandBehind() throws Exception {
        try (Launched each =
                lab.gridspace("each", "--ssh", "m1", "[ -e once ] || { touch once; sleep {}; }", ":::", "987")) {
            await().atMost(Lab.PATIENCE)
                    .until(() -> lab.processes().lines().anyMatch(line -> line.matches("\\S+ +\\S+ +sleep 987")));

            lab.run("pkill -KILL -u tester -f LaunchedWorkerMain");

            assertThat(each.awaitExit(Lab.PATIENCE)).isZero();
        }
    }

    @Test
    void workersUp_servesOtherProgramsAndAConsole_butNoOtherUser() throws Exception {
        try (Launched up = lab.gridspace("workers", "up", "--ssh", "m1", "--unconfined", "--console")) {
            String tracker = up.awaitReady().get(3).replaceAll("jini://|/local", "");
            try (Launched each =
                    lab.gridspace("each", "--tracker", tracker, "--space", "local", "hostname; : ", ":::", "1")) {
                assertThat(each.awaitExit(Lab.PATIENCE)).as("%s", each.err()).isZero();
                assertThat(each.out()).containsExactly("m1");
            }
            String link = String.join(" ", up.err()).replaceFirst(".*(http://\\S+).*", "$1");
            String console = link.replaceFirst("/#.*", "");
            lab.run("curl -s -c cookies --json '{\"key\":\"" + link.replaceFirst(".*k=", "") + "\"}' " + console
                    + "/api/unlock");
            await().untilAsserted(() -> assertThat(lab.run("curl -s -b cookies " + console + "/api/grid"))
                    .contains("\"m1\""));

            String probe = "for port in $(ss -Hltn | grep -v :22 | sed -E \"s/.*:([0-9]+) .*/\\1/\"); do"
                    + " timeout 3 setpriv --reuid=USER bash -c \"cat < /dev/tcp/127.0.0.1/$port\"; echo $?; done";
            assertThat(lab.on("m1", probe.replace("USER", "tester")))
                    .as("the port waits for its user")
                    .isEqualTo("124");
            assertThat(lab.on("m1", probe.replace("USER", "nobody")))
                    .as("the port closes for others")
                    .isEqualTo("0");
            assertThat(
                            lab.on(
                                    "m1",
                                    "setpriv --reuid=nobody --regid=nogroup --clear-groups find /tmp /home/tester -type f -readable ! -name .bashrc ! -name once 2> /dev/null | grep -v /runtime-"))
                    .isEmpty();
            assertThat(lab.run("ps -u tester -o args="))
                    .contains("LaunchedWorkerMain")
                    .doesNotContainPattern("[0-9a-f]{64}|SECRET|PRIVATE");
        }
    }

    @Test
    void detach_withAMisspeltHost_fails() throws Exception {
        try (Launched run = lab.gridspace("run", "--ssh", "absent", "--detach", "primes")) {
            assertThat(run.awaitExit(Lab.PATIENCE)).isEqualTo(4);
            assertThat(run.err()).anyMatch(line -> line.contains("`ssh absent true`"));
        }
    }
}
