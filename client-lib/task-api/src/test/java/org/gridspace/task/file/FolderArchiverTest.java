package org.gridspace.task.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FolderArchiverTest {
    @TempDir
    private Path place;

    private static byte[] zip(String name, int length) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(new byte[length]);
        }
        return bytes.toByteArray();
    }

    private void read(byte[] zip, long most) throws IOException {
        FolderArchiver.read(new ByteArrayInputStream(zip), place.resolve("in"), most);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../out", "/tmp/out", "a/../../out", "."})
    void read_fileOutsideOfTheFolder_isRefused(String name) throws IOException {
        byte[] zip = zip(name, 1);
        assertThatThrownBy(() -> read(zip, 100)).isInstanceOf(IOException.class);
        assertThat(place.resolve("out")).doesNotExist();
    }

    @Test
    void read_moreThanItSays_isRefusedOnTheWay() throws IOException {
        byte[] bomb = zip("zeros", 10 << 20); // compresses to a few kilobytes
        assertThatThrownBy(() -> read(bomb, bomb.length)).hasMessageContaining("larger than its declared size");
        assertThat(Files.size(place.resolve("in/zeros"))).isLessThanOrEqualTo(bomb.length);
    }

    /** Otherwise an archive of a few megabytes could create millions of directories. */
    @Test
    void read_foldersThatNoEntryNames_areCounted() throws IOException {
        byte[] zip = zip("a/b/c/d", 1);
        FolderArchiver.read(new ByteArrayInputStream(zip), place.resolve("four"), 100, 4);
        assertThatThrownBy(() -> FolderArchiver.read(new ByteArrayInputStream(zip), place.resolve("three"), 100, 3))
                .hasMessageContaining("more than 3 files");
    }

    @Test
    void read_foldersTooDeep_areRefused() throws IOException {
        byte[] zip = zip("a/".repeat(FolderArchiver.MAX_DEPTH) + "b", 1);
        assertThatThrownBy(() -> read(zip, 100)).hasMessageContaining("deep");
        assertThat(place.resolve("in")).isEmptyDirectory();
    }

    @Test
    void write_foldersTooDeep_areRefusedAtOnce() throws IOException {
        Files.createDirectories(place.resolve("a/".repeat(FolderArchiver.MAX_DEPTH + 1)));
        assertThatThrownBy(() -> FolderArchiver.write(place, OutputStream.nullOutputStream()))
                .hasMessageContaining("deep");
    }

    /** A backslash is an ordinary file name character on Linux and macOS, but a separator on Windows. */
    @Test
    @DisabledOnOs(OS.WINDOWS)
    void write_namesWithBackslashes_arriveAsTheyAre() throws IOException {
        Path folder = Files.createDirectories(place.resolve("from"));
        for (String name : List.of("a\\b", "a/b", "tail\\", "\\\\server\\share.txt", "dots..\\x")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), name);
        }
        var out = new ByteArrayOutputStream();
        FolderArchiver.write(folder, out);
        read(out.toByteArray(), 1000);

        try (Stream<Path> before = Files.walk(folder)) {
            for (Path file : before.filter(Files::isRegularFile).toList()) {
                Path name = folder.relativize(file);
                assertThat(place.resolve("in").resolve(name)).hasContent(name.toString());
            }
        }
    }

    @Test
    void count_includesTheFoldersThatANameImplies() throws IOException {
        assertThat(FolderArchiver.count(new ByteArrayInputStream(zip("a/b/c/d", 1)), 100))
                .isEqualTo(4);
    }

    @Test
    void write_sameFilesElsewhere_hasTheSameBytes() throws IOException {
        byte[][] written = new byte[2][];
        for (int i = 0; i < 2; i++) {
            Path folder = Files.createDirectories(place.resolve("f" + i));
            Files.writeString(folder.resolve("z"), "1");
            Files.writeString(folder.resolve("a"), "2");
            var out = new ByteArrayOutputStream();
            FolderArchiver.write(folder, out);
            written[i] = out.toByteArray();
        }
        assertThat(written[1]).isEqualTo(written[0]);
    }
}
