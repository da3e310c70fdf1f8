package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.entry.WholeNumbers;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a space, which has no codec, understands whole numbers as the codec writes them. */
class WholeNumberEncodingTest {
    private final EntryCodec codec = new EntryCodec();

    @ParameterizedTest
    @ValueSource(longs = {0, 1, -1, 127, 128, -128, -129, 40_000, 1L << 31, -1L << 31, Long.MAX_VALUE, Long.MIN_VALUE})
    void resize_toEachWidth_givesTheBytesOfTheCodecIfTheNumberFits(long number) {
        for (Number narrowed : List.<Number>of((byte) number, (short) number, (int) number, number)) {
            byte[] encoded = codec.encode(narrowed);
            int width = WholeNumbers.widthOf(narrowed.getClass().getName());

            assertThat(WholeNumbers.widen(encoded)).isEqualTo(codec.encode(narrowed.longValue()));
            assertThat(WholeNumbers.resize(codec.encode(number), width))
                    .isEqualTo(narrowed.longValue() == number ? encoded : null);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc", "1234567"})
    void widthOf_otherValuesOfTheSameLength_isZero(String text) {
        for (Object value : List.of(text, 'a', 1f, 1d, true)) {
            assertThat(WholeNumbers.widthOf(codec.encode(value))).isZero();
        }
    }
}
