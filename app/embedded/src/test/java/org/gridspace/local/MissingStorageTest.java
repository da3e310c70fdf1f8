package org.gridspace.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** This module has the class path of a program that depends only on gridspace-local. */
class MissingStorageTest {
    @Test
    void data_withoutRatis_namesTheArtifact(@TempDir Path folder) {
        LocalOptions options =
                LocalOptions.builder().data(folder.resolve("queue")).build();

        assertThatThrownBy(() -> Grid.local(options))
                .isInstanceOf(GridUnavailable.class)
                .hasMessageContaining("org.gridspace:gridspace-space");
        assertThat(folder).isEmptyDirectory();
    }
}
