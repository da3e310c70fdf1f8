package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrivateFilesTest {
    @TempDir
    private Path folder;

    @Test
    void createDirectory_newPath_isClosedToOthers() throws IOException {
        Path data = PrivateFiles.createDirectory(folder.resolve("spaces/data"), "lock");

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(data)))
                .isEqualTo("rwx------");
    }

    @Test
    void createDirectory_existingDirectory_keepsItsPermissions() throws IOException {
        Path data = Os.setMode(Files.createDirectory(folder.resolve("data")), "rwxr-x---");

        assertThat(PosixFilePermissions.toString(
                        Files.getPosixFilePermissions(PrivateFiles.createDirectory(data, "lock"))))
                .isEqualTo("rwxr-x---");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void createDirectory_openDirectoryThatIsEmptyOrInUse_isClosed(boolean isInUse) throws IOException {
        Path data = openDirectory();
        if (isInUse) {
            Files.createFile(data.resolve("lock"));
        }

        PrivateFiles.createDirectory(data, "lock");

        assertThat(Os.hasAtMostPermissions(data, "rwx------")).isTrue();
    }

    @Test
    void createDirectory_openDirectoryWithOtherFiles_isRefusedAndStaysOpen() throws IOException {
        Path data = openDirectory();
        Files.createFile(data.resolve("index.html"));

        assertThatThrownBy(() -> PrivateFiles.createDirectory(data, "lock"))
                .hasMessageContainingAll("chmod", "subfolder");
        assertThat(PrivateFiles.isOpenToAll(data)).isTrue();
    }

    private Path openDirectory() throws IOException {
        assumeTrue(PrivateFiles.isOpenToAll(Os.setMode(folder, "rwxr-xr-x")), "the temporary directory is private");
        return Os.setMode(Files.createDirectory(folder.resolve("data")), "rwxr-xr-x");
    }

    @Test
    void isOpenToAll_openDirectoryInAClosedOne_isFalse() throws IOException {
        Path data =
                Os.setMode(Files.createDirectory(Os.setMode(folder, "rwx------").resolve("data")), "rwxr-xr-x");

        assertThat(PrivateFiles.isOpenToAll(data)).isFalse();
        assertThat(PrivateFiles.isOpenToAll(data.getRoot())).isTrue();
    }
}
