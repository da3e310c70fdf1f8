package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.gridspace.disk.Os;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SystemToolsTest {
    @TempDir
    private Path folder;

    private Path bubblewrap(String name, String version) throws IOException {
        return Os.setMode(
                Files.writeString(folder.resolve(name), "#!/bin/sh\necho bubblewrap " + version), "rwx------");
    }

    @Test
    void newest_ofSeveralVersions_comparesNumbersNotText() throws IOException {
        Path old = bubblewrap("distribution", "0.6.3");
        Path built = bubblewrap("local", "0.11.0");

        assertThat(SystemTools.newest(List.of(old, built))).contains(built);
        assertThat(SystemTools.newest(List.of(built, old, bubblewrap("broken", "?"))))
                .contains(built);
    }

    @Test
    void newest_ofEqualVersions_isTheFirst() throws IOException {
        Path first = bubblewrap("first", "0.9.0");
        assertThat(SystemTools.newest(List.of(first, bubblewrap("second", "0.9.0"))))
                .contains(first);
    }

    @Test
    void bestBubblewrap_newestIsDeniedByAppArmor_isTheOneThatWorks() throws IOException {
        Path denied = bubblewrap("local", "0.12.0");
        Path allowed = Files.writeString(
                bubblewrap("distribution", "0.9.0"),
                "#!/bin/sh\nif [ $1 = --version ]; then echo bubblewrap 0.9.0; else echo started; fi");

        assertThat(SystemTools.bestBubblewrap(List.of(denied, allowed))).contains(allowed);
        assertThat(SystemTools.bestBubblewrap(List.of(bubblewrap("old", "0.6.3"), denied)))
                .contains(denied);
        assertThat(SystemTools.bestBubblewrap(List.of())).isEmpty();
    }
}
