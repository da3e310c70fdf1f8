package org.gridspace.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JarCopierTest {
    private static final long SEED = 1;

    @TempDir
    private Path folder;

    private final Random random = new Random(SEED);

    private byte[] original(int... lengths) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.setLevel(Deflater.BEST_COMPRESSION);
            for (int i = 0; i < lengths.length; i++) {
                zip.putNextEntry(new ZipEntry("file-" + i));
                var text = new StringBuilder();
                random.ints(lengths[i], 'a', 'q').forEach(text::appendCodePoint);
                zip.write(text.toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    private List<? extends ZipEntry> directoryOf(byte[] jar) throws IOException {
        try (var zip = new ZipFile(Files.write(folder.resolve("some.jar"), jar).toFile())) {
            return zip.stream().toList();
        }
    }

    /** Copies a jar whose files have the given descriptions, or else those of their own headers. */
    private static byte[] copy(byte[] jar, List<? extends ZipEntry> directory) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var source = new JarCopier.Source(new ByteArrayInputStream(jar));
                var copier = new JarCopier(bytes)) {
            int index = 0;
            for (ZipEntry next = source.getNextEntry(); next != null; next = source.getNextEntry()) {
                ZipEntry expected = directory.isEmpty() ? next : directory.get(index++);
                if (JarCopier.canCopy(expected)) {
                    copier.copy(source, new ZipEntry(next.getName()), expected);
                } else {
                    copier.putNextEntry(new ZipEntry(next.getName()));
                    source.transferTo(copier);
                }
            }
        }
        return bytes.toByteArray();
    }

    private static List<String> filesOf(byte[] jar) throws IOException {
        List<String> files = new ArrayList<>();
        try (var zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry next = zip.getNextEntry(); next != null; next = zip.getNextEntry()) {
                files.add(next.getName() + " " + new String(zip.readAllBytes(), StandardCharsets.ISO_8859_1));
            }
        }
        return files;
    }

    private List<Long> compressedSizesOf(byte[] jar) throws IOException {
        return directoryOf(jar).stream().map(ZipEntry::getCompressedSize).toList();
    }

    @Test
    void copy_ofAJarAndOfItsCopy_keepsTheFilesAndTheirCompression() throws IOException {
        byte[] jar = original(0, 1, 900, 300_000, 0, 70_000);

        byte[] copy = copy(copy(jar, directoryOf(jar)), List.of());

        assertThat(filesOf(copy)).isEqualTo(filesOf(jar));
        assertThat(compressedSizesOf(copy)).isEqualTo(compressedSizesOf(jar));
        assertThat(compressedSizesOf(copy(jar, List.of())))
                .as("without known sizes, the files are compressed again")
                .isNotEqualTo(compressedSizesOf(jar));
    }

    @Test
    void copy_ofMoreFilesThanAPlainZipHolds_listsThemAll() throws IOException {
        byte[] jar = original(new int[66_000]);

        assertThat(directoryOf(copy(jar, directoryOf(jar)))).hasSize(66_000);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 0", "-1, 0, 0", "0, 100, 0", "0, -1, 0", "0, 0, 1"})
    void copy_ofAFileThatDiffersFromItsDescription_fails(int size, int compressedSize, int crc) throws IOException {
        byte[] jar = original(900, 900);
        List<? extends ZipEntry> directory = directoryOf(jar);
        ZipEntry first = directory.get(0);
        first.setSize(first.getSize() + size);
        first.setCompressedSize(first.getCompressedSize() + compressedSize);
        first.setCrc(first.getCrc() ^ crc);

        assertThatThrownBy(() -> copy(jar, directory)).isInstanceOf(ZipException.class);
    }

    @Test
    void copy_ofRandomlyDamagedJars_failsOrKeepsTheFiles() throws IOException {
        byte[] original = original(0, 30, 1_500, 5);
        byte[] jar = copy(original, directoryOf(original));
        int failures = 0;
        for (int round = 0; round < 3_000; round++) {
            byte[] damaged = Arrays.copyOf(jar, round % 10 == 0 ? 1 + random.nextInt(jar.length) : jar.length);
            damaged[random.nextInt(Math.min(damaged.length, round % 2 == 0 ? 150 : jar.length))] =
                    (byte) random.nextInt();
            byte[] copy;
            try {
                copy = copy(damaged, List.of());
            } catch (IOException e) {
                failures++;
                continue;
            }
            assertThat(filesOf(copy)).as("seed %d, round %d", SEED, round).isEqualTo(filesOf(damaged));
        }
        assertThat(failures).isBetween(500, 2_500);
    }
}
