package org.gridspace.cli.system.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.gridspace.cli.system.Lab;
import org.gridspace.cli.system.Launched;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests workers in the allocations of a real Slurm with two cores. No test may leave a process or an allocation behind. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SlurmIT {
    private Lab lab;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        lab = new Lab(folder, true);
    }

    @AfterEach
    void nothingRemains() {
        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(allocations() + lab.processes()).isEmpty());
    }

    @AfterAll
    void stop() throws Exception {
        if (lab != null) {
            lab.close();
        }
    }

    private String allocations() throws Exception {
        return lab.on("m1", "squeue -h -o %t | sort | xargs");
    }

    private long logins() throws Exception {
        return Long.parseLong(lab.run("grep -c Accepted /run/lab/m1.log"));
    }

    @Test
    void allocations_growWithTheWorkAndReturnToZero_overOneLogin() throws Exception {
        long before = logins();
        try (Launched up = lab.gridspace(
                "workers",
                "up",
                "--ssh",
                "m1",
                "--slurm",
                "-c 1",
                "--workers",
                "0..2",
                "--idle-timeout",
                "2",
                "--unconfined")) {
            String tracker = up.awaitReady().get(3).replaceAll("jini://|/local", "");
            assertThat(allocations()).isEmpty();
            try (Launched each = lab.gridspace(
                    "each",
                    "--tracker",
                    tracker,
                    "--space",
                    "local",
                    "touch {}; until [ -e a -a -e b ]; do sleep 0.1; done; hostname")) {
                try (OutputStream arguments = each.process().getOutputStream()) {
                    arguments.write("a\nb\n".getBytes(StandardCharsets.UTF_8));
                }
                assertThat(each.awaitExit(Lab.PATIENCE))
                        .as("%s %s", each.err(), up.err())
                        .isZero();
                assertThat(each.out()).containsExactlyInAnyOrder("m2", "m3");
            }
            await().until(() -> allocations().isEmpty());
            assertThat(logins() - before).isEqualTo(1);
            Lab.signal(up, "INT");
            up.awaitExit(Lab.PATIENCE);
        }
    }

    @Test
    void cancelledAndExpiredAllocations_loseAndDoubleNothing() throws Exception {
        List<String> numbers =
                IntStream.range(0, 70).mapToObj(Integer::toString).toList();
        Files.write(lab.work().resolve("numbers"), numbers);
        try (Launched each = lab.gridspace(
                "each", "--ssh", "m1", "--slurm", "-t 1", "sleep 1; echo {} $SLURM_JOB_ID", "::::", "numbers")) {
            each.awaitOut("");
            lab.on("m1", "scancel -u tester");

            assertThat(each.awaitExit(Lab.PATIENCE)).as("%s", each.err()).isZero();
            assertThat(each.out()).map(line -> line.split(" ")[0]).containsExactlyInAnyOrderElementsOf(numbers);
            assertThat(each.out().stream().map(line -> line.split(" ")[1]).distinct())
                    .hasSize(3);
            assertThat(each.err()).singleElement().asString().contains("lost a worker");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"INT", "KILL"})
    void signal_endsRunningAndWaitingAllocations(String signal) throws Exception {
        try (Launched each =
                lab.gridspace("each", "--ssh", "m1", "--slurm", "", "--workers", "3", "sleep", ":::", "987")) {
            await().atMost(Lab.PATIENCE)
                    .until(() -> each.err().stream()
                            .anyMatch(line -> line.contains("waiting for its allocation: Resources")));
            assertThat(allocations()).isEqualTo("PD R R");

            Lab.signal(each, signal);

            each.awaitExit(Lab.PATIENCE);
        }
    }

    /** The second case also kills the scripts around srun. */
    @ParameterizedTest
    @ValueSource(strings = {"pgrep -x srun", "pgrep --ns $$ --nslist uts -u tester"})
    void killedProcessesOnTheLoginMachine_leaveNoAllocation(String victims) throws Exception {
        String command = "[ -e killed ] || { touch killed; exec sleep 987; }; rm killed; echo";
        try (Launched each = lab.gridspace("each", "--ssh", "m1", "--slurm", "--export=NONE", command, ":::", "a")) {
            await().atMost(Lab.PATIENCE)
                    .until(() -> lab.processes().lines().anyMatch(line -> line.matches("\\S+ +\\S+ +sleep 987")));

            lab.on("m1", "kill -KILL $(" + victims + ")");

            assertThat(each.awaitExit(Lab.PATIENCE)).as("%s", each.err()).isZero();
            assertThat(each.out()).containsExactly("a");
        }
    }

    /** The command kills its worker, either alone or with the whole allocation. */
    @ParameterizedTest
    @CsvSource({"scancel -s KILL $SLURM_JOB_ID.0, false", "kill -KILL $(pgrep -u tester -f Launched[W]orkerMain), true"
    })
    void threeKills_failACommand_onlyIfTheWorkerDiesAlone(String kill, boolean fails) throws Exception {
        String command =
                "echo >> tries$SLURM_JOB_NAME; [ $(ls tries* | wc -l) -gt 3 ] || { " + kill + "; sleep 987; }; :";
        lab.on("m1", "rm -f /home/tester/tries*");
        try (Launched each = lab.gridspace("each", "--ssh", "m1", "--slurm", "-w m2", command, ":::", "a")) {
            assertThat(each.awaitExit(Lab.PATIENCE)).as("%s", each.err()).isEqualTo(fails ? 1 : 0);
            assertThat(each.err().stream().anyMatch(line -> line.contains("crashed")))
                    .isEqualTo(fails);
        }
    }

    @Test
    void requestThatCanNeverRun_failsWithSlurmsReason() throws Exception {
        try (Launched each = lab.gridspace("each", "--ssh", "m1", "--slurm", "-p none", "true", ":::", "1", "2")) {
            assertThat(each.awaitExit(Lab.PATIENCE)).isEqualTo(255);
            assertThat(each.err().get(0)).contains("Slurm on m1", "partition", "`srun -p none hostname`");
        }
    }
}
