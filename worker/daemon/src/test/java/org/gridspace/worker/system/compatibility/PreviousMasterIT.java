package org.gridspace.worker.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.testkit.PreviousRelease;
import org.gridspace.worker.Compiling;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a program of the previous release on a worker of this release. */
class PreviousMasterIT {
    @Test
    void program_ofThePreviousRelease_getsAllItsResults(@TempDir Path folder) throws Exception {
        String name = PreviousMaster.class.getName().replace('.', '/') + ".class";
        Path classes = folder.resolve("classes");
        Files.createDirectories(classes.resolve(name).getParent());
        try (InputStream in = PreviousMaster.class.getResourceAsStream("/" + name)) {
            Files.copy(in, classes.resolve(name));
        }
        Files.writeString(classes.resolve("application.yml"), "mock");
        Path input = Files.writeString(folder.resolve("words.txt"), "some words");
        List<String> classPath = new ArrayList<>(List.of(classes.toString()));
        try (var jars =
                Files.newDirectoryStream(PreviousRelease.dist().resolve("lib"), "gridspace-{client,river}-*.jar")) {
            jars.forEach(jar -> classPath.add(jar.toString()));
        }
        Path errors = folder.resolve("errors");
        Path output = folder.resolve("output");

        try (TestGrid grid = TestGrid.start();
                WorkerNode worker =
                        WorkerNode.start(TestGrid.config(grid.network()).withHold(Duration.ofMinutes(1)))) {
            assertThat(worker.awaitRegistered(TestGrid.PATIENCE)).isTrue();
            List<String> command = new ArrayList<>(List.of(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString()));
            command.addAll(Compiling.options());
            command.addAll(List.of(
                    "-cp",
                    String.join(File.pathSeparator, classPath),
                    PreviousMaster.class.getName(),
                    grid.uri(),
                    input.toString()));
            Process program = new ProcessBuilder(command)
                    .redirectError(errors.toFile())
                    .redirectOutput(output.toFile())
                    .start();
            try {
                assertThat(program.waitFor(TestGrid.PATIENCE.toSeconds(), TimeUnit.SECONDS))
                        .as(Files.readString(output))
                        .isTrue();
            } finally {
                program.destroyForcibly();
            }
        }

        assertThat(Files.readAllLines(output))
                .as(Files.readString(errors))
                .containsExactly(
                        "input: some words",
                        "subtask: 42",
                        "trusted result: http://127.0.0.1/x",
                        "secret: mock",
                        "large: 8388608",
                        "assigned: 42",
                        "thrown: NumberFormatException");
    }
}
