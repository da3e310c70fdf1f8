package org.gridspace.server.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.Os;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DataFoldersTest {
    @Test
    void prepareDefault_whereNoFolderCanBeMade_namesBothRemedies(@TempDir Path home) throws IOException {
        Path folder = Files.createFile(home.resolve("file")).resolve("spaces/shop");

        assertThatThrownBy(() -> DataFolders.prepareDefault(folder))
                .hasMessageContainingAll(folder.toString(), "--data", "--durability memory");
    }

    @ParameterizedTest
    @CsvSource({"nfs4, true", "cifs, true", "fuse.sshfs, true", "ext4, false", "fuse.fuse-overlayfs, false"})
    void networkFileSystems_areToldFromLocalOnes(String type, boolean isNetwork) {
        assertThat(Os.isNetworkType(type)).isEqualTo(isNetwork);
    }
}
