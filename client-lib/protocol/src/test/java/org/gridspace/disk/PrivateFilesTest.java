package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivateFilesTest {
    @TempDir
    private Path folder;

    @Test
    void createDirectory_newPath_isClosedToOthers() throws IOException {
        Path data = PrivateFiles.createDirectory(folder.resolve("spaces/data"));

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwx------");
    }

    @Test
    void createDirectory_existingDirectory_keepsItsPermissions() throws IOException {
        Path data = Os.setMode(Files.createDirectory(folder.resolve("data")), "rwxr-x---");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(PrivateFiles.createDirectory(data))))
                .isEqualTo("rwxr-x---");
    }

    @Test
    void isOpenToAll_openDirectoryInAClosedOne_isFalse() throws IOException {
        Path data =
                Os.setMode(Files.createDirectory(Os.setMode(folder, "rwx------").resolve("data")), "rwxr-xr-x");

        assertThat(PrivateFiles.isOpenToAll(data)).isFalse();
        assertThat(PrivateFiles.isOpenToAll(data.getRoot())).isTrue();
    }
}
