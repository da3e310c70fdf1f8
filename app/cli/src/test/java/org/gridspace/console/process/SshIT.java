package org.gridspace.console.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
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
    private static final String WHOLE_JOB = """
            import java.nio.file.*;
            import java.util.*;
            import java.util.stream.*;
            import org.gridspace.grid.*;
            import org.gridspace.task.*;
            import org.gridspace.task.sync.*;

            public class Whole {
                public static void main(String[] args) throws Exception {
                    try (Grid grid = Grid.connect(); GridExecutor pool = grid.executor("whole")) {
                        byte[] input = new byte[60 << 20];
                        new Random(1).nextBytes(input);
                        var shared = pool.broadcast(input);
                        Set<Long> workers = new HashSet<>();
                        GridAtomicLong counter = grid.atomicLong("counter");
                        GridFile text = GridFile.of(Files.writeString(Path.of("in.txt"), "text"));
                        pool.submit(() -> GridFile.write("out.txt", out -> out.write(Files.readString(text.path()).toUpperCase().getBytes())))
                                .get().saveAs(Path.of("out.txt"));
                        System.out.println(pool.map(IntStream.rangeClosed(1, 100).boxed(), n -> counter.addAndGet(n) * 0 + n * n).reduce(0L, Long::sum));
                        System.out.println(counter.get());
                        System.out.println("WAITING");
                        System.in.read();
                        System.out.println(pool.map(IntStream.range(0, 9).boxed(), n -> {
                            int hash = Arrays.hashCode(shared.get());
                            Thread.sleep(500);
                            return hash;
                        }).batch(1).stream().allMatch(hash -> hash == Arrays.hashCode(input)));
                    }
                }
            }
            """;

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
        Files.writeString(lab.work().resolve("Whole.java"), WHOLE_JOB);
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
                    .contains("Install Java 17");
            assertThat(run.err())
                    .filteredOn(line -> line.contains("inner:"))
                    .singleElement()
                    .asString()
                    .contains("level jvm");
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
                                    "setpriv --reuid=nobody --regid=nogroup --clear-groups find /tmp /home/tester -type f -readable ! -name .bashrc 2> /dev/null | grep -v /runtime-"))
                    .isEmpty();
            assertThat(lab.run("ps -u tester -o args="))
                    .contains("LaunchedWorkerMain")
                    .doesNotContainPattern("[0-9a-f]{64}|SECRET|PRIVATE");
        }
    }
}
