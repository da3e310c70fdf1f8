package org.gridspace.task.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import org.gridspace.disk.Os;
import org.gridspace.task.GridFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GridFileTest {
    @TempDir
    private Path folder;

    private static GridFile file(String name, String text) {
        return GridFile.write(name, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static String textOf(GridFile file) {
        try (InputStream in = file.open()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void list_ofAFolder_isSortedAndWithoutHiddenFiles() {
        List.of("b.txt", "a/z.txt", "a.txt", "a.jpg", ".git/x.txt", ".hidden.txt")
                .forEach(name -> file(name, "").saveIn(folder));

        assertThat(GridFile.list(folder, "**.txt").map(GridFile::name)).containsExactly("a.txt", "a/z.txt", "b.txt");
        assertThat(GridFile.list(folder, "*.{txt,jpg}").map(GridFile::name)).containsExactly("a.jpg", "a.txt", "b.txt");
        assertThatThrownBy(() -> GridFile.list(folder.resolve("absent"), "*")).hasMessageContaining("absent");
    }

    @Test
    void split_anyText_givesEachLineToOnePart() throws IOException {
        var random = new Random(1);
        for (int round = 0; round < 200; round++) {
            var text = new StringBuilder();
            for (int line = random.nextInt(12); line > 0; line--) {
                text.append("é".repeat(random.nextInt(30))).append(random.nextBoolean() ? "\n" : "\r\n");
            }
            text.append(random.nextBoolean() ? "" : "last");
            Path path = Files.writeString(folder.resolve("a.txt"), text);

            List<String> parts = GridFile.split(path, Integer.toString(1 + random.nextInt(40)))
                    .map(GridFileTest::textOf)
                    .toList();

            assertThat(String.join("", parts)).isEqualTo(text.toString());
            assertThat(parts).doesNotContain("");
            assertThat(parts.subList(0, Math.max(0, parts.size() - 1))).allMatch(part -> part.endsWith("\n"));
        }
    }

    @Test
    void split_textInUtf16_isRefused() throws IOException {
        Path path = Files.writeString(folder.resolve("a.txt"), "a\nb\n", StandardCharsets.UTF_16);

        assertThatThrownBy(() -> GridFile.split(path, "2")).hasMessageContaining("UTF-16");
    }

    @Test
    void range_ofAFile_hasThoseBytesOrIsRefused() throws IOException {
        Path path = Files.writeString(folder.resolve("a.txt"), "abcdef");

        assertThat(GridFile.range(path, 1, 3).path()).hasContent("bcd").hasFileName("a.txt");
        assertThatThrownBy(() -> GridFile.range(path, 4, 3)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../a", "b/../../a", "/a", "", ".", "a\0b", "b/..", "\033[2J"})
    void saveIn_nameThatIsNotInsideTheFolder_isRefused(String name) {
        assertThatThrownBy(() -> file(name, "x").saveIn(folder.resolve("out"))).hasMessageContaining("cannot save");
        assertThatThrownBy(() -> file(name, "x").replaceIn(folder.resolve("out")))
                .hasMessageContaining("cannot save");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void saveIn_throughALink_isRefused() throws IOException {
        Path elsewhere = Files.createDirectory(folder.resolve("elsewhere"));
        Path out = Files.createDirectory(folder.resolve("out"));
        Files.createSymbolicLink(out.resolve("link"), elsewhere);

        assertThatThrownBy(() -> file("link/a", "x").saveIn(out)).hasMessageContaining("link");
        assertThat(elsewhere).isEmptyDirectory();
    }

    @Test
    void save_overAnExistingFile_replacesItOnlyWithSaveAs() {
        Path saved = file("a", "one").saveIn(folder);

        assertThat(file("a", "one").saveIn(folder)).isEqualTo(saved);
        assertThatThrownBy(() -> file("a", "two").saveIn(folder)).hasMessageContaining("other content");
        assertThat(saved).hasContent("one");
        assertThat(file("b", "two").saveAs(saved)).hasContent("two");
        assertThat(folder.toFile().list()).containsExactly("a");
    }

    @Test
    void failure_withControlCharactersInAName_doesNotRepeatThem() {
        assertThatThrownBy(() -> file("a", "x").saveAs(folder.resolve("\033[2J" + "y".repeat(300))))
                .satisfies(
                        e -> assertThat(e + " " + e.getCause()).contains("yyy").doesNotContain("\033"));
    }

    @Test
    void replaceIn_aFolder_replacesItsFilesAndKeepsTheOthers() {
        List.of("in/d/a", "in/d/sub/b").forEach(name -> file(name, "new").saveIn(folder));
        List.of("out/d/a", "out/d/mine").forEach(name -> file(name, "old").saveIn(folder));

        Path saved = GridFile.of(folder.resolve("in/d")).replaceIn(folder.resolve("out"));

        assertThat(saved.resolve("a")).hasContent("new");
        assertThat(saved.resolve("sub/b")).hasContent("new");
        assertThat(saved.resolve("mine")).hasContent("old");
        assertThat(folder.resolve("out").toFile().list()).containsExactly("d");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void replaceIn_overALinkOrAnotherKind_isRefused() throws IOException {
        GridFile made = GridFile.of(file("in/d/link", "new").saveIn(folder).getParent());
        Path mine = file("mine", "old").saveIn(folder);
        Files.createSymbolicLink(Files.createDirectory(folder.resolve("d")).resolve("link"), mine);

        assertThat(List.of(made, made.named("mine"), file("d", "new"), file("d/link", "new")))
                .allSatisfy(
                        each -> assertThatThrownBy(() -> each.replaceIn(folder)).hasMessageContaining("link"));
        assertThat(folder.resolve("d/link")).isSymbolicLink().hasContent("old");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "r--r-----", "rwxrwxr-x"})
    @DisabledOnOs(OS.WINDOWS)
    void save_overAFile_keepsItsPermissions(String mode) throws IOException {
        Path path = Os.setMode(file("a", "one").saveIn(folder), mode);

        file("a", "two").replaceIn(folder);
        assertThat(path).hasContent("two");
        file("b", "three").saveAs(path);

        assertThat(Files.getPosixFilePermissions(path)).isEqualTo(PosixFilePermissions.fromString(mode));
    }

    @Test
    void deserialize_aFileOfThisMachine_givesNoAccessToIt() throws Exception {
        GridFile file = GridFile.of(Files.writeString(folder.resolve("secret"), "text"));
        var bytes = new ByteArrayOutputStream();
        try (var out = new ObjectOutputStream(bytes)) {
            out.writeObject(file);
        }

        var copy = (GridFile) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();

        assertThat(bytes.toString(StandardCharsets.ISO_8859_1)).doesNotContain(folder.toString());
        assertThat(copy).isEqualTo(file);
        assertThatThrownBy(copy::open).hasMessageContaining("not on this machine");
    }

    @Test
    void saveAs_folderOfTheProgram_keepsItsPrivateFilePrivate(@TempDir Path work) throws IOException {
        Path source = Os.setMode(Files.createDirectory(work.resolve("source")), "rwxr-xr-x");
        Os.setMode(Files.writeString(source.resolve("key"), "secret"), "rw-------");

        GridFile.of(source).saveAs(work.resolve("copy"));

        assertThat(Os.hasAtMostPermissions(work.resolve("copy/key"), "rw-------"))
                .isTrue();
    }

    /** Linux stores an access control list as an extended attribute. */
    @Test
    void saveAs_overAFileThatOnlySomeMayRead_keepsItsExtendedAttributes(@TempDir Path work) throws IOException {
        assumeTrue(Os.isLinux() && Files.getFileStore(work).supportsFileAttributeView("user"));
        Path target = Os.setMode(Files.writeString(work.resolve("target"), "the old text"), "rw-r-----");
        Files.setAttribute(target, "user:readers", new byte[] {7});

        GridFile.of(Files.writeString(work.resolve("source"), "new")).saveAs(target);

        assertThat(target).hasContent("new");
        assertThat(Files.getAttribute(target, "user:readers")).isEqualTo(new byte[] {7});
        assertThat(Files.getPosixFilePermissions(target)).isEqualTo(PosixFilePermissions.fromString("rw-r-----"));
    }

    @Test
    void saveAs_folderOverAFolder_replacesOnlyAnEmptyOne(@TempDir Path work) throws IOException {
        Path source = Files.createDirectory(work.resolve("source"));
        Files.writeString(source.resolve("a.csv"), "1");
        Path results = Files.createDirectory(work.resolve("results"));
        Path thesis = Files.writeString(results.resolve(".thesis"), "precious");

        assertThatThrownBy(() -> GridFile.of(source).saveAs(results)).hasMessageContainingAll("not empty", "replaceIn");
        assertThat(results.toFile().list()).containsExactly(".thesis");

        Files.delete(thesis);
        assertThat(GridFile.of(source).saveAs(results).resolve("a.csv")).hasContent("1");
    }
}
