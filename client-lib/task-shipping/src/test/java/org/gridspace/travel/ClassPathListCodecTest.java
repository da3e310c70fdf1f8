package org.gridspace.travel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassPathListCodecTest {
    private static final List<ClassPathEntry> PARTS =
            List.of(new ClassPathEntry("/5/ab", "classes/"), new ClassPathEntry("file:///a%20b/c.jar", "c d é.jar"));

    private static byte[] jar(String first, byte[] content) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var jar = new ZipOutputStream(bytes)) {
            jar.putNextEntry(new ZipEntry(first));
            jar.write(content);
        }
        return bytes.toByteArray();
    }

    @Test
    void in_jarThatBeginsWithTheList_hasItsParts() throws IOException {
        assertThat(ClassPathListCodec.in(jar(ClassPathListCodec.FILE, ClassPathListCodec.write(PARTS))))
                .isEqualTo(PARTS);
    }

    @Test
    void in_jarOfTheReleaseBefore_hasNone() throws IOException {
        assertThat(ClassPathListCodec.in(jar("Main.class", new byte[5]))).isEmpty();
        assertThat(ClassPathListCodec.in(new byte[0])).isEmpty();
    }

    @Test
    void in_brokenList_isRefused() throws IOException {
        byte[] noPlace = jar(ClassPathListCodec.FILE, "nowhere\n".getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertThatThrownBy(() -> ClassPathListCodec.in(noPlace)).isInstanceOf(IOException.class);
        byte[] tooMany = jar(
                ClassPathListCodec.FILE,
                "a b\n".repeat(ClassPathListCodec.MAX_ENTRIES + 1).getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertThatThrownBy(() -> ClassPathListCodec.in(tooMany))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("more than");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", ".", "..", "../", "../../etc/passwd", "/etc/passwd", "a/b.jar", "..\\b.jar"})
    void part_withoutAFileName_isRefused(String name) throws IOException {
        assertThatThrownBy(() -> new ClassPathEntry("a", name)).isInstanceOf(IllegalArgumentException.class);
        byte[] jar =
                jar(ClassPathListCodec.FILE, ("a " + name + "\n").getBytes(java.nio.charset.StandardCharsets.UTF_8));
        assertThatThrownBy(() -> ClassPathListCodec.in(jar)).isInstanceOf(IOException.class);
    }

    @Test
    void part_thatWouldBreakTheList_isRefused() {
        assertThatThrownBy(() -> new ClassPathEntry("a b", "c")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> new ClassPathEntry("a", "c\nd")).isInstanceOf(IllegalArgumentException.class);
    }
}
