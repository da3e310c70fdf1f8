package org.gridspace.cli.command.entry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLinesTest {
    private static JsonLines byteByByte(String text, String encoding) throws IOException {
        return new JsonLines(new ByteArrayInputStream(text.getBytes(Charset.forName(encoding))) {
            @Override
            public synchronized int read(byte[] bytes, int offset, int length) {
                return super.read(bytes, offset, 1);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void next_escapesThatArriveInPieces_keepTheirMeaning(String encoding) throws IOException {
        JsonLines lines = byteByByte("\uFEFF{\"\\\\udce9\\ud83d\\ude00\":\"\\udce9\\u0022😀\\n\"}", encoding);

        assertThat(lines.next()).isEqualTo(Map.of("\\udce9😀", "\udce9\"😀\n"));
        assertThat(lines.next()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "UTF-16LE", "UTF-16BE", "UTF-32LE"})
    void next_otherEncodingWithoutAMark_namesTheRemedy(String encoding) {
        assertThatThrownBy(() -> byteByByte("{\"city\":\"Zürich\"}", encoding).next())
                .hasMessageEndingWith("save the input as UTF-8");
    }

    @Test
    void next_markOfAJoinedFile_isNamed() throws IOException {
        JsonLines lines = byteByByte("\uFEFF{}\n\uFEFF{}\n", "UTF-8");

        assertThat(lines.next()).isEmpty();
        assertThatThrownBy(lines::next).hasMessageContaining("byte order mark");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"caf\\udce9\":1}", "\\", "{\"a\\ud8", "{\"a\":\"\\"})
    void next_halfAnEscapeOrHalfACharacterInAName_isMalformed(String text) {
        assertThatThrownBy(() -> byteByByte(text, "UTF-8").next()).hasMessageContaining("malformed JSON");
    }
}
