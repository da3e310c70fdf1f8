package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathFingerprintTest {
    @TempDir
    Path folder;

    @Test
    void isSettledAt_withinTwoSecondsOfTheLastChange_isFalse() {
        var state = new PathFingerprint("", 0, 10_000);

        assertThat(state.isSettledAt(8_000)).isFalse();
        assertThat(state.isSettledAt(12_000)).isFalse();
        assertThat(state.isSettledAt(12_001)).isTrue();
        assertThat(state.isSettledAt(7_999)).isTrue();
    }

    @Test
    void of_folder_isTheSameUntilAFileInItIsAnother() throws Exception {
        Path inner = Files.createDirectory(folder.resolve("inner"));
        Path file = Files.writeString(inner.resolve("a"), "123");
        PathFingerprint before = PathFingerprint.of(folder);

        assertThat(PathFingerprint.of(folder)).isEqualTo(before);
        assertThat(before.bytes()).isEqualTo(3);
        assertThat(before.newestMillis())
                .isGreaterThanOrEqualTo(Files.getLastModifiedTime(file).toMillis());

        Files.writeString(file, "1234");
        assertThat(PathFingerprint.of(folder).text()).isNotEqualTo(before.text());
        Files.writeString(file, "123");
        Files.writeString(inner.resolve("b"), "");
        assertThat(PathFingerprint.of(folder).text()).contains("/inner/b 0 ");
    }
}
