package org.gridspace.cli.system.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.grid.Grid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests that commands find the grids of the user's programs, on a simulated machine whose multicast reaches nobody else. */
@EnabledIf("org.gridspace.cli.system.examples.DemoIT#isRoot")
class LocalGridsIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Machines machines = new Machines();
    private final List<Launched> started = new ArrayList<>();
    private List<String> machine;

    @TempDir
    private Path folder;

    /** Runs one task that never ends on a local grid, in a job that its argument names. */
    static final class Hanging {
        @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the task prints for the command logs
        private static int stuck() throws InterruptedException {
            System.out.println("started");
            new CountDownLatch(1).await();
            return 1;
        }

        public static void main(String[] args) throws Exception {
            try (Grid grid = Grid.local(1)) {
                grid.executor(args[0]).submit(Hanging::stuck).get();
            }
        }
    }

    @BeforeEach
    void addMachine() throws IOException {
        machine = machines.add();
    }

    @AfterEach
    void stop() {
        started.forEach(Launched::close);
        machines.close();
    }

    private Launched start(Class<?> main, String... args) {
        Launched process = Launched.on(machine, folder, List.of("-Dgridspace.home=" + folder), main, args);
        started.add(process);
        return process;
    }

    private Launched hanging(String job) {
        Launched program = start(Hanging.class, job);
        program.awaitErr("[" + job + " 0 @");
        return program;
    }

    /** Runs a command, checks its exit code, and returns all that it has printed. */
    private String run(int exitCode, String line) throws InterruptedException {
        Launched command = start(null, line.split(" "));
        assertThat(command.awaitExit(PATIENCE)).as("%s", command.err()).isEqualTo(exitCode);
        return String.join("\n", command.err()) + "\n" + String.join("\n", command.out());
    }

    private static String pid(Launched program) {
        return Long.toString(program.process().pid());
    }

    @Test
    void commands_twoProgramsWithLocalGrids_reachEachOfThem() throws Exception {
        Launched first = hanging("first");
        Launched second = hanging("second");

        assertThat(run(0, "jobs"))
                .contains("first", "second", "using the local grid")
                .doesNotContain("tracker", "no worker");
        assertThat(run(0, "stack second")).contains("[second 0 @", "Hanging.stuck(", "process " + pid(second));
        assertThat(run(2, "workers")).contains("--local", "process " + pid(first), "process " + pid(second));
        assertThat(run(0, "workers --local " + pid(first))).contains("working");
        Launched console = start(null, "console", "--http", "0", "--local", "second");
        console.awaitOut("URL that opens the console");

        second.process().destroyForcibly().waitFor();
        assertThat(console.awaitExit(PATIENCE)).isEqualTo(4);
        assertThat(run(0, "ls local")).contains("using the local grid", "process " + pid(first));
        assertThat(folder.resolve("grids").toFile().list()).hasSize(2);
        assertThat(run(0, "cancel first")).contains("process " + pid(first), "first was cancelled");
    }

    @Test
    void commands_localGridBesideANode_keepTheNodeAsTheDefault() throws Exception {
        Launched node = start(null, "node", "--work", "false");
        Launched program = hanging("first");
        node.awaitReady();

        assertThat(run(0, "logs first")).contains("started");
        assertThat(run(0, "workers")).contains("using the standing grid", "process " + pid(program), "no workers");
        assertThat(run(0, "stats local")).contains("using the local grid");

        program.signal("STOP");
        assertThat(run(4, "jobs")).contains("process " + pid(program), "does not answer");
        program.signal("CONT");
    }
}
