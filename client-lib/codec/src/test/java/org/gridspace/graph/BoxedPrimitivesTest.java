package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the shortcuts for a graph with one boxed primitive agree with the general writer and reader. */
class BoxedPrimitivesTest {
    static Stream<Object> values() {
        return Stream.of(true, (byte) -1, 'x', (short) 300, Integer.MIN_VALUE, 0L, Long.MIN_VALUE, -0f, Double.NaN);
    }

    @ParameterizedTest
    @MethodSource("values")
    void writeAndRead_ofAPrimitive_useTheGeneralFormat(Object value) throws Exception {
        var general = new ByteArrayOutputStream();
        ObjectGraph.write(value, general, WriteHooks.PLAIN, null);

        byte[] bytes = ObjectGraph.write(value, WriteHooks.PLAIN);

        assertThat(bytes).isEqualTo(general.toByteArray());
        assertThat(ObjectGraph.readPrimitive(bytes, 0)).isEqualTo(value);
    }

    @Test
    void readPrimitive_graphThatStartsWithOne_isNull() throws Exception {
        assertThat(ObjectGraph.readPrimitive(ObjectGraph.write(new Object[] {1}, WriteHooks.PLAIN), 0))
                .isNull();
    }

    @Test
    void readPrimitive_damagedBytes_isNullOrWhatTheGeneralReaderReturns() throws Exception {
        var random = new Random(1);
        byte[] good = ObjectGraph.write(123_456_789L, WriteHooks.PLAIN);
        for (int round = 0; round < 20_000; round++) {
            byte[] bytes = Arrays.copyOf(good, 1 + random.nextInt(good.length + 3));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);

            Object read = ObjectGraph.readPrimitive(bytes, 0);

            if (read != null) {
                assertThat(read).isEqualTo(ObjectGraph.read(bytes, getClass().getClassLoader(), ReadHooks.TRUSTING));
            }
        }
    }
}
