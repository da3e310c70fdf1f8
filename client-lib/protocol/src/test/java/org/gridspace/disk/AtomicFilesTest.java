package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicFilesTest {
    @Test
    void write_existingTarget_isReplacedOnlyWhenTheContentIsComplete(@TempDir Path folder) throws IOException {
        Path target = Files.writeString(folder.resolve("file"), "old");

        AtomicFiles.write(folder.resolve("file.new"), target, temporary -> {
            Files.writeString(temporary, "new");
            assertThat(target).hasContent("old");
        });

        assertThat(target).hasContent("new");
        assertThat(folder.resolve("file.new")).doesNotExist();
    }

    @Test
    void write_failingContent_keepsTheTargetAndDeletesTheTemporaryFile(@TempDir Path folder) throws IOException {
        Path target = Files.writeString(folder.resolve("file"), "old");

        assertThatThrownBy(() -> AtomicFiles.write(folder.resolve("file.new"), target, temporary -> {
                    Files.writeString(temporary, "half");
                    throw new IOException("disk full");
                }))
                .hasMessage("disk full");

        assertThat(target).hasContent("old");
        assertThat(folder.resolve("file.new")).doesNotExist();
    }

    @Test
    void move_missingSource_failsAndKeepsTheTarget(@TempDir Path folder) throws IOException {
        Path target = Files.writeString(folder.resolve("file"), "old");

        assertThatThrownBy(() -> AtomicFiles.move(folder.resolve("missing"), target))
                .isInstanceOf(NoSuchFileException.class);

        assertThat(target).hasContent("old");
    }

    @Test
    void moveIfAbsent_existingTarget_failsAndKeepsBoth(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("source"), "new");
        Path target = Files.writeString(folder.resolve("target"), "old");

        assertThatThrownBy(() -> AtomicFiles.moveIfAbsent(source, target))
                .isInstanceOf(FileAlreadyExistsException.class);

        assertThat(source).hasContent("new");
        assertThat(target).hasContent("old");
    }

    @Test
    void moveIfAbsent_missingSource_failsAndLeavesNothing(@TempDir Path folder) {
        assertThatThrownBy(() -> AtomicFiles.moveIfAbsent(folder.resolve("missing"), folder.resolve("target")))
                .isInstanceOf(NoSuchFileException.class);

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void moveOnce_ontoNonEmptyDirectory_failsAndKeepsBoth(@TempDir Path folder) throws IOException {
        Path source = Files.createDirectory(folder.resolve("source"));
        Path target = Files.createDirectory(folder.resolve("target"));
        Path existing = Files.createFile(target.resolve("file"));

        assertThatThrownBy(() -> AtomicFiles.moveOnce(source, target)).isInstanceOf(IOException.class);

        assertThat(source).exists();
        assertThat(existing).exists();
    }
}
