package org.gridspace.worker.system.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.Tasks;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerProcess;
import org.gridspace.worker.sandbox.Jdks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a worker on this JDK and on each newer installed JDK, with sandbox processes on a runtime image of the same JDK.
 */
class AlternateJdkIT {
    @Test
    void worker_onEachJdk_runsItsUsersTasksAtTheStrongestLevelThere(@TempDir Path folder) throws Exception {
        boolean bubblewrap = Files.isExecutable(Path.of("/usr/bin/bwrap"));
        for (Map.Entry<Integer, Path> jdk : Jdks.fromThisOn().entrySet()) {
            String expected = jdk.getKey() + (bubblewrap ? "" : ", the machine's files");
            Path image = Jdks.image(jdk.getValue()).home();
            try (TestGrid testGrid = TestGrid.start()) {
                Process worker = worker(jdk.getValue(), image, testGrid);
                try (Grid grid = testGrid.connect();
                        GridExecutor pool = grid.executor("on " + jdk.getKey())) {
                    assertThat(TestGrid.firstLine(worker)).startsWith("READY worker ");
                    String said = pool.submit(Tasks.runtime()).get(TestGrid.PATIENCE.toSeconds(), TimeUnit.SECONDS);
                    assertThat(said).isEqualTo(expected);
                    assertThat(program(jdk.getKey(), folder, testGrid)).isEqualTo(jdk.getKey() + " " + jdk.getKey());
                } finally {
                    worker.getOutputStream().close();
                    assertThat(worker.waitFor(20, TimeUnit.SECONDS)).isTrue();
                }
            }
        }
    }

    /** The worker itself, and its other tasks, still run on the test's Java version. */
    @Test
    void worker_taskCompiledForALaterJavaOfItsMachine_runsItThere(@TempDir Path folder) throws Exception {
        int newest = Jdks.fromThisOn().keySet().stream()
                .mapToInt(Integer::intValue)
                .max()
                .orElseThrow();
        try (TestGrid testGrid = TestGrid.start()) {
            testGrid.startWorkers(1);
            assertThat(program(newest, folder, testGrid)).isEqualTo(newest + " " + newest);
        }
    }

    /** Runs a program that is compiled for the given Java version on that version, and returns its output. */
    private static String program(int java, Path folder, TestGrid testGrid) throws Exception {
        String name = LaterTasks.class.getName().replace('.', '/') + ".class";
        try (InputStream in = LaterTasks.class.getResourceAsStream("/" + name)) {
            byte[] bytes = in.readAllBytes();
            bytes[7] = (byte) (44 + java); // the class file's major version
            Files.createDirectories(folder.resolve(name).getParent());
            Files.write(folder.resolve(name), bytes);
        }
        Process master = new ProcessBuilder(
                        Jdks.fromThisOn().get(java).resolve("bin/java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        folder + File.pathSeparator + System.getProperty("java.class.path"),
                        LaterProgram.class.getName(),
                        testGrid.uri())
                .redirectError(ProcessBuilder.Redirect.appendTo(new File("target/AlternateJdkIT.err")))
                .start();
        String said = TestGrid.firstLine(master);
        assertThat(master.waitFor(20, TimeUnit.SECONDS)).isTrue();
        return said;
    }

    private static Process worker(Path jdk, Path image, TestGrid testGrid) throws Exception {
        List<String> command = List.of(
                jdk.resolve("bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dgridspace.sandbox.image=" + image,
                "-cp",
                System.getProperty("java.class.path"),
                WorkerProcess.class.getName(),
                "--tracker",
                testGrid.network().trackers().get(0).toString(),
                "--policy",
                SourceCheckout.file("policy/worker.policy").toString(),
                "--slots",
                "1",
                "--until-eof");
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(new File("target/AlternateJdkIT.err")))
                .start();
    }
}
