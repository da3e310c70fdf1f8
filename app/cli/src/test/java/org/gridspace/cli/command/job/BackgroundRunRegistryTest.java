package org.gridspace.cli.command.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.gridspace.disk.Os;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackgroundRunRegistryTest {
    private static final UUID ID = UUID.fromString("3f2a91c0-0000-4000-8000-000000000001");

    @TempDir
    Path folder;

    @AfterEach
    void forget() {
        System.clearProperty(BackgroundRunRegistry.RUN_ID_PROPERTY);
    }

    private BackgroundRunRegistry begun() throws Exception {
        var runs = new BackgroundRunRegistry(folder.resolve("runs"));
        Files.writeString(runs.outputOf(ID), "hello\nworld\n");
        System.setProperty(BackgroundRunRegistry.RUN_ID_PROPERTY, ID.toString());
        runs.registerCurrentProcess("Squares.java");
        return runs;
    }

    @Test
    void begin_programInTheBackground_isFoundByIdentityAndName() throws Exception {
        BackgroundRunRegistry runs = begun();
        for (String typed : List.of("3f2a", ID.toString(), "Squares.java")) {
            assertThat(runs.named(typed)).hasValueSatisfying(run -> {
                assertThat(run.id()).isEqualTo(ID);
                assertThat(run.alive()).contains(ProcessHandle.current());
            });
        }
        assertThat(runs.named("3f")).isEmpty();
        assertThat(runs.named("render")).isEmpty();
    }

    @Test
    void begin_programInTheForeground_leavesNothing() throws Exception {
        var runs = new BackgroundRunRegistry(folder.resolve("runs"));
        runs.registerCurrentProcess("Squares.java");
        assertThat(runs.all()).isEmpty();
    }

    @Test
    void alive_numberOfAnEarlierProcess_isOver() throws Exception {
        BackgroundRunRegistry.Run own = begun().of(ID).orElseThrow();
        assertThat(new BackgroundRunRegistry.Run(ID, own.name(), own.process(), own.startMillis() - 1, own.output())
                        .alive())
                .isEmpty();
    }

    @Test
    void outputOf_nextProgram_removesWhatIsAWeekOldAndOver() throws Exception {
        BackgroundRunRegistry runs = begun();
        UUID ended = UUID.randomUUID();
        Path old = runs.outputOf(ended);
        Path record = Files.writeString(old.resolveSibling(ended + ".run"), "process=1\nbegun=1\n");
        Path ofTheUser = Files.writeString(old.resolveSibling(UUID.randomUUID() + ".log"), "mine");
        Path ofThis = folder.resolve("runs").resolve(ID + ".log");
        for (Path file : List.of(old, ofThis, ofTheUser)) {
            Files.setLastModifiedTime(file, FileTime.from(Instant.now().minus(Duration.ofDays(8))));
        }
        runs.outputOf(UUID.randomUUID());
        assertThat(old).doesNotExist();
        assertThat(record).doesNotExist();
        assertThat(ofThis).exists();
        assertThat(ofTheUser).hasContent("mine");
    }

    @Test
    void outputOf_folderThatOthersCanRead_staysSoAndGetsAPrivateFile() throws Exception {
        Path open = Os.setMode(Files.createDirectory(folder.resolve("runs")), "rwxr-xr-x");
        Path output = new BackgroundRunRegistry(open).outputOf(ID);

        assertThat(Files.getPosixFilePermissions(open)).isEqualTo(PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(Files.getPosixFilePermissions(output)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void runLog_ofAProgram_isAllThatItHasPrinted() throws Exception {
        var text = new StringWriter();
        new BackgroundRunLog(begun().of(ID).orElseThrow()).print(new PrintWriter(text), false, false);
        assertThat(text).hasToString("hello\nworld\n");
    }

    @Test
    void command_ofThisProcess_isRepeatedWithoutTheOption() {
        assertThat(BackgroundLauncher.command(List.of("java", "-cp", "x", "Main", "run", "--detach", "a.jar"), ID))
                .containsExactly("java", "-Dgridspace.run=" + ID, "-cp", "x", "Main", "run", "a.jar");
        assertThatThrownBy(() -> BackgroundLauncher.command(List.of("java", "M\uFFFDller.jar"), ID))
                .hasMessageContaining("LC_ALL");
    }
}
