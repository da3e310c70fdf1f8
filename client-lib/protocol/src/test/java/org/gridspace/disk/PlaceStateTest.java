package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlaceStateTest {
    @TempDir
    Path folder;

    @Test
    void of_folder_isTheSameUntilAFileInItIsAnother() throws Exception {
        Path inner = Files.createDirectory(folder.resolve("inner"));
        Path file = Files.writeString(inner.resolve("a"), "123");
        PlaceState before = PlaceState.of(folder);

        assertThat(PlaceState.of(folder)).isEqualTo(before);
        assertThat(before.bytes()).isEqualTo(3);
        assertThat(before.newestMillis())
                .isGreaterThanOrEqualTo(Files.getLastModifiedTime(file).toMillis());

        Files.writeString(file, "1234");
        assertThat(PlaceState.of(folder).text()).isNotEqualTo(before.text());
        Files.writeString(file, "123");
        Files.writeString(inner.resolve("b"), "");
        assertThat(PlaceState.of(folder).text()).contains("/inner/b 0 ");
    }
}
