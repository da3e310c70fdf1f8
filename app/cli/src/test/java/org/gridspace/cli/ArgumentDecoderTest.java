package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ArgumentDecoderTest {
    private static final String LOST = "name=string:M\uFFFD\uFFFDller";
    private static final String LINE = "java\0-cp\0x\0Main\0write\0name=string:M\u00fcller\0";

    @Test
    void restored_wordThatTheLocaleCannotDecode_isWhatWasTyped() {
        assertThat(ArgumentDecoder.restored(LINE.getBytes(StandardCharsets.UTF_8), "write", LOST))
                .containsExactly("write", "name=string:M\u00fcller");
    }

    @Test
    void restored_wordThatIsNoUtf8_staysAndIsRefused() {
        String[] words = ArgumentDecoder.restored(LINE.getBytes(StandardCharsets.ISO_8859_1), "write", LOST);
        assertThat(words).containsExactly("write", LOST);
        assertThat(ArgumentDecoder.findDecodingError(words))
                .hasValueSatisfying(line -> assertThat(line).contains(LOST));
        assertThat(ArgumentDecoder.findDecodingError("run", "own.jar", LOST)).isEmpty();
    }
}
