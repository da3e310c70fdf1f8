package org.gridspace.local.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WorkerClassArchiveTest {
    @TempDir
    private Path root;

    private Path jar;
    private Path cache;

    @BeforeEach
    void createJar() throws IOException {
        jar = Files.writeString(Files.createDirectory(root.resolve("lib")).resolve("worker.jar"), "classes");
        cache = root.resolve("cache");
    }

    private WorkerClassArchive archive() {
        return WorkerClassArchive.of(List.of(jar), cache).orElseThrow();
    }

    private Path record() throws IOException {
        return Files.writeString(archive().file(), "header");
    }

    @Test
    void of_afterARecording_usesIt() throws IOException {
        assertThat(archive().jvmOptions().get(0)).startsWith("-XX:ArchiveClassesAtExit=" + cache);
        Path recorded = record();
        assertThat(archive().jvmOptions()).contains("-XX:SharedArchiveFile=" + recorded);
    }

    @Test
    void of_whileAnotherProcessWrites_recordsIntoAnotherFile() throws IOException {
        Path unfinished = Files.write(archive().file(), new byte[100]);
        assertThat(archive().exists()).isFalse();
        assertThat(archive().file()).isNotEqualTo(unfinished);
    }

    @Test
    void of_changedJars_recordsAgainAndKeepsOnlyAFew() throws IOException {
        for (int i = 0; i < 2 * WorkerClassArchive.KEPT; i++) {
            Files.write(jar, new byte[i]);
            assertThat(archive().exists()).isFalse();
            record();
        }
        assertThat(cache.toFile().list()).hasSize(WorkerClassArchive.KEPT);
    }

    @Test
    void of_changedJars_keepsTheFilesOfTheUser() throws IOException {
        Path notes = Files.writeString(Files.createDirectory(cache).resolve("worker-1-2.jsa"), "mine");
        Files.setLastModifiedTime(notes, FileTime.fromMillis(0));
        for (int i = 0; i <= WorkerClassArchive.KEPT; i++) {
            Files.write(jar, new byte[i]);
            record();
        }

        assertThat(notes).hasContent("mine");
    }

    @Test
    void of_cacheIsALink_isEmpty() throws IOException {
        record();
        Files.createSymbolicLink(cache, Files.move(cache, root.resolve("elsewhere")));

        assertThat(WorkerClassArchive.of(List.of(jar), cache)).isEmpty();
    }

    @Test
    void of_archiveOfTheDistribution_needsNoRecording() throws IOException {
        Path recorded = record();
        Path shipped =
                Files.createDirectory(root.resolve(WorkerClassArchive.FOLDER)).resolve(recorded.getFileName());
        Files.move(recorded, shipped);
        assertThat(archive()).isEqualTo(new WorkerClassArchive(shipped, true));
    }

    @Test
    void of_classDirectoryOrUnusableCache_isEmpty() {
        assertThat(WorkerClassArchive.of(List.of(jar, root), cache)).isEmpty();
        assertThat(WorkerClassArchive.of(List.of(jar), jar.resolve("cache"))).isEmpty();
    }
}
