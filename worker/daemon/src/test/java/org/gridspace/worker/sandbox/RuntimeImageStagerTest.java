package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.disk.Os;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuntimeImageStagerTest {
    @Test
    void readable_linksIntoAPrivateFolder_returnsAnImageWithAllFiles(@TempDir Path root) throws Exception {
        Path closed = Os.setMode(Files.createDirectory(root.resolve("closed")), "rwx------");
        Files.createDirectories(closed.resolve("jdk/bin"));
        Files.createDirectory(closed.resolve("image"));
        var image = new SandboxImage(
                Files.createSymbolicLink(root.resolve("image"), closed.resolve("image")),
                Files.createSymbolicLink(root.resolve("jdk"), closed.resolve("jdk")),
                false);
        Files.writeString(image.childJar(), "classes");
        Files.writeString(image.java(), "launcher");

        SandboxImage staged = RuntimeImageStager.readable(image, Files.createDirectory(root.resolve("sandbox")));

        assertThat(staged.childJar()).hasContent("classes");
        assertThat(staged.java()).hasContent("launcher");
    }
}
