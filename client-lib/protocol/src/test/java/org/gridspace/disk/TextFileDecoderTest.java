package org.gridspace.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import org.junit.jupiter.api.Test;

class TextFileDecoderTest {
    /** The command {@code each} must start with a line as soon as a pipe has delivered it. */
    @Test
    void skipMark_firstLineIsShorterThanAMark_waitsForNoFurtherByte() throws IOException {
        byte[] line = "1\n".getBytes(UTF_8);
        var silent = new InputStream() {
            @Override
            public int read() {
                throw new AssertionError("waits for more input");
            }
        };
        var in = new BufferedInputStream(new SequenceInputStream(new ByteArrayInputStream(line), silent));

        assertThat(TextFileDecoder.skipMark(in)).isEqualTo(UTF_8);
        assertThat(in.readNBytes(line.length)).isEqualTo(line);
    }
}
