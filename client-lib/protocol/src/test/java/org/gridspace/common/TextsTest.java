package org.gridspace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextsTest {
    @Test
    void shortened_beyondTheLength_marksTheCutAndSplitsNoCharacter() {
        assertThat(Texts.shortened("abc", 3)).isEqualTo("abc");
        assertThat(Texts.shortened("abcd", 3)).isEqualTo("ab…");
        assertThat(Texts.shortened("ab😀d", 4)).isEqualTo("ab…");
        assertThat(Texts.shortened("a😀de", 4)).isEqualTo("a😀…");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "plain", "a=b", "two words", "it's", "$HOME", "`id`", "*", "~", "a\nb", "\\"})
    void shellWord_readByAShell_isTheSameWord(String word) throws Exception {
        Process shell = new ProcessBuilder("sh", "-c", "printf '[%s]' " + Texts.shellWord(word)).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("[" + word + "]");
    }
}
