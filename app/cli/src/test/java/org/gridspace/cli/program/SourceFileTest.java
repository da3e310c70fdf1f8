package org.gridspace.cli.program;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.gridspace.cli.outcome.CommandFailedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SourceFileTest {
    private static final String TEXT = "class Zähler {}\n";

    @TempDir
    Path folder;

    static Stream<Arguments> encodings() {
        return Stream.of(
                Arguments.of(TEXT, UTF_8),
                Arguments.of("\uFEFF" + TEXT, UTF_8),
                Arguments.of("\uFEFF" + TEXT, UTF_16LE),
                Arguments.of("\uFEFF" + TEXT, UTF_16BE),
                Arguments.of("\uFEFF" + TEXT.replace("\n", "\r\n"), UTF_16LE),
                Arguments.of(TEXT.replace("\n", "\r\n"), UTF_8));
    }

    @ParameterizedTest
    @MethodSource("encodings")
    void read_asEditorsSaveIt_hasTheSameText(String text, Charset charset) throws IOException {
        assertThat(SourceFile.read(Files.write(folder.resolve("Zaehler.java"), text.getBytes(charset)))
                        .text())
                .isEqualTo(TEXT);
    }

    @ParameterizedTest
    @CsvSource({"Zähler, ISO-8859-1", "Counter, UTF-16LE", "Counter, UTF-16BE", "\uFEFFCounter, UTF-32LE"})
    void read_otherEncoding_namesTheFileAndTheRemedy(String text, Charset charset) throws IOException {
        Path file = Files.write(folder.resolve("A.java"), text.getBytes(charset));

        assertThatThrownBy(() -> SourceFile.read(file)).hasMessageContainingAll(file.toString(), "save it as UTF-8");
    }

    @Test
    void read_scriptLine_keepsTheNumbersOfLines() throws IOException {
        assertThat(read("#!/usr/bin/env -S gridspace run\nclass A {}").text())
                .isEqualTo("///usr/bin/env -S gridspace run\nclass A {}");
    }

    @Test
    void read_librariesInComments_areMavensCoordinates() throws IOException {
        SourceFile source = read("//DEPS com.acme:shop:1.2 com.acme:toys:3:linux@zip // ours\r\n"
                + "//DEPS org.acme:a-b:1,org.acme:c:2\n// DEPS no:such:1\nclass A { String s = \"//DEPS x\"; }");
        assertThat(source.libraries())
                .containsExactly(
                        "com.acme:shop:jar:1.2", "com.acme:toys:zip:linux:3", "org.acme:a-b:jar:1", "org.acme:c:jar:2");
    }

    @Test
    void read_libraryWithoutVersion_isRefusedByName() {
        assertThatThrownBy(() -> read("//DEPS com.acme:shop\n"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageEndingWith("A.java: //DEPS com.acme:shop: expected group:artifact:version");
    }

    @Test
    void read_java_isThatOrWhatSandboxesHave() throws IOException {
        assertThat(read("//JAVA 11+\nclass A {}").release()).isEqualTo(25);
        assertThat(read("class A {}").release()).isEqualTo(25);
        assertThatThrownBy(() -> read("//JAVA 99\nclass A {}"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessageContaining("A.java requires Java 99, but this is Java "
                        + Runtime.version().feature());
    }

    private SourceFile read(String text) throws IOException {
        return SourceFile.read(Files.writeString(folder.resolve("A.java"), text));
    }
}
