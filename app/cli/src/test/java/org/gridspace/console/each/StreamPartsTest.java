package org.gridspace.console.each;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamPartsTest {
    private static List<Long> sizes(String text, String block, int lines, int headerLines) {
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        return Inputs.streamOf(Inputs.ofPipe(in, block, lines, headerLines).all())
                .map(input -> input.part().size())
                .toList();
    }

    @Test
    void next_lineLongerThanTheBuffer_staysWhole() {
        String text = "a\n" + "x".repeat(9_000_000) + "\nb";

        assertThat(sizes(text, "1G", 0, 0)).containsExactly(2L, 9_000_002L);
        assertThat(sizes(text, "1", 2, 0)).containsExactly(9_000_003L, 1L);
    }

    @Test
    void next_withAHeader_addsItToEachBlock() {
        assertThat(sizes("head\n1\n2\n3", "4", 0, 1)).containsExactly(9L, 6L);
    }

    @Test
    void hasNext_onlyAHeader_isFalse() {
        assertThat(sizes("head\n", "4", 0, 1)).isEmpty();
    }
}
