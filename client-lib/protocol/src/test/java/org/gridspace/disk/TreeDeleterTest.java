package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TreeDeleterTest {
    @TempDir
    private Path folder;

    @Test
    void delete_links_leavesTheirTargetsAsTheyAre() throws IOException {
        Path target = Files.createDirectory(folder.resolve("target"));
        Path file = Files.writeString(target.resolve("file"), "mine");
        Os.setMode(target, "r-x------");
        Path tree = Files.createDirectory(folder.resolve("tree"));
        Files.createSymbolicLink(tree.resolve("folder"), target);
        Files.createSymbolicLink(tree.resolve("file"), file);
        Files.createSymbolicLink(tree.resolve("dangling"), folder.resolve("absent"));

        TreeDeleter.delete(tree);
        TreeDeleter.delete(Files.createSymbolicLink(folder.resolve("link"), target));

        assertThat(folder.toFile().list()).containsExactly("target");
        assertThat(file).hasContent("mine");
        assertThat(Files.getPosixFilePermissions(target)).isEqualTo(PosixFilePermissions.fromString("r-x------"));
    }

    @Test
    void delete_closedFolders_deletesThem() throws IOException {
        for (String mode : new String[] {"---------", "r-x------", "-wx------", "rw-------"}) {
            Path inner = Files.createDirectories(folder.resolve("tree").resolve(mode));
            Files.createFile(inner.resolve("file"));
            Os.setMode(inner, mode);
        }

        TreeDeleter.delete(folder.resolve("tree"));

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void tryDelete_missingPath_succeeds() {
        assertThat(TreeDeleter.tryDelete(folder.resolve("absent/too"))).isTrue();
    }
}
