package org.gridspace.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JsonTest {
    @Test
    void text_lettersAndInvisibleCharacters_escapesOnlyTheLatter() {
        String languageTag = Character.toString(0xE0001);

        assertThat(Json.text("Zürich 東京 😀\udce9\u007f\u009b\u202e\u2028" + languageTag))
                .isEqualTo("\"Zürich 東京 😀\\uDCE9\\u007F\\u009B\\u202E\\u2028\\uDB40\\uDC01\"");
    }
}
