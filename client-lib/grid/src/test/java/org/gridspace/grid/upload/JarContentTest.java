package org.gridspace.grid.upload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jars are strings here, with one character for each byte. */
class JarContentTest {
    private static final String SECRET = "mock-secret";
    private static final String TEXT = "The same words again. ".repeat(20);

    @TempDir
    private Path folder;

    /** Returns a jar of the given names and contents, with a secret wherever else a jar has room for text. */
    private static String jar(int level, String... files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(level);
            zip.setComment(SECRET);
            for (int i = 0; i < files.length; i += 2) {
                var entry = new ZipEntry(files[i]);
                entry.setComment(SECRET);
                entry.setExtra(("xy" + (char) SECRET.length() + "\0" + SECRET).getBytes(ISO_8859_1));
                zip.putNextEntry(entry);
                zip.write(files[i + 1].getBytes(ISO_8859_1));
            }
        }
        return bytes.toString(ISO_8859_1);
    }

    private String part(String jar, String... entries) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var content = new JarContent(Files.writeString(folder.resolve("some.jar"), jar, ISO_8859_1))) {
            content.writePart(List.of(entries), bytes);
        }
        return bytes.toString(ISO_8859_1);
    }

    private static Map<String, String> filesOf(String jar) throws IOException {
        Map<String, String> files = new LinkedHashMap<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar.getBytes(ISO_8859_1)))) {
            for (ZipEntry next = zip.getNextEntry(); next != null; next = zip.getNextEntry()) {
                files.put(next.getName(), new String(zip.readAllBytes(), ISO_8859_1));
            }
        }
        return files;
    }

    @Test
    void writePart_ofAnOrdinaryJar_keepsTheCompressionAndNothingElse() throws IOException {
        String part = part(jar(0, "a/", SECRET, "a/open", TEXT, "a/withheld", SECRET), "a/", "a/open", "b/");

        assertThat(filesOf(part)).isEqualTo(Map.of("a/", "", "a/open", TEXT, "b/", ""));
        assertThat(part).contains(TEXT).doesNotContain(SECRET);
    }

    @Test
    void writePart_ofAJarWithALaunchScript_hasOnlyTheFiles() throws IOException {
        String part = part("#!/bin/sh\nKEY=" + SECRET + "\n" + jar(0, "open", TEXT), "open");

        assertThat(filesOf(part)).isEqualTo(Map.of("open", TEXT));
        assertThat(part).doesNotContain(SECRET);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writePart_ofAFileWithAnEarlierVersion_hasTheVersionThatWasExamined(boolean isListed) throws IOException {
        String jar = isListed
                ? jar(0, "nepo", SECRET, "open", TEXT).replace("nepo", "open")
                : jar(0, "open", SECRET).split("PK\1\2", -1)[0] + jar(0, "open", TEXT);

        String part = part(jar, "open");

        assertThat(filesOf(part)).isEqualTo(Map.of("open", TEXT));
        assertThat(part).doesNotContain(SECRET);
    }

    @Test
    void writePart_ofAFileWhoseSizeReachesIntoAWithheldFile_hasNoneOfItsBytes() throws IOException {
        String jar = jar(0, "open", TEXT, "withheld", SECRET);
        ByteBuffer bytes = ByteBuffer.wrap(jar.getBytes(ISO_8859_1)).order(ByteOrder.LITTLE_ENDIAN);
        int compressedSize = jar.indexOf("PK\1\2") + 20;
        bytes.putInt(compressedSize, bytes.getInt(compressedSize) + 100);

        String part = part(new String(bytes.array(), ISO_8859_1), "open");

        assertThat(filesOf(part)).isEqualTo(Map.of("open", TEXT));
        assertThat(part).doesNotContain(SECRET);
    }

    /** Some tools write such sizes for every file, which the stream of Java 17 cannot read (JDK-8303866). */
    @Test
    void writePart_ofASmallFileWithZip64Sizes_hasThatFile() throws IOException {
        String jar = jar(0, "open", TEXT);
        int sizes = jar.indexOf("PK\7\10") + 8;
        String wide = jar.substring(0, sizes + 4)
                + "\0".repeat(4)
                + jar.substring(sizes + 4, sizes + 8)
                + "\0".repeat(4)
                + jar.substring(sizes + 8);
        ByteBuffer bytes = ByteBuffer.wrap(wide.getBytes(ISO_8859_1)).order(ByteOrder.LITTLE_ENDIAN);
        bytes.putInt(wide.indexOf("PK\5\6") + 16, wide.indexOf("PK\1\2"));

        assertThat(filesOf(part(new String(bytes.array(), ISO_8859_1), "open"))).isEqualTo(Map.of("open", TEXT));
    }

    /** A worker limits the joined jar to 1.5 times the size of its parts at the fastest level. */
    @Test
    void writePart_ofAVeryDenseFile_isNoSmallerThanAtTheFastestLevel() throws IOException {
        String zeros = "\0".repeat(4 << 20);

        String part = part(jar(Deflater.BEST_COMPRESSION, "zeros", zeros), "zeros");

        assertThat(part.length() * 3 / 2)
                .isGreaterThan(jar(Deflater.BEST_SPEED, "zeros", zeros).length());
    }
}
