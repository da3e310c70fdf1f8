package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.io.ByteArrayInputStream;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PrimitiveArrayEncodingTest {
    /** Random bits include many different NaNs. Stored graphs depend on the bytes staying those of Kryo. */
    @ParameterizedTest
    @ValueSource(ints = {0, 511, 512, 2048, 4096, 16_384, 50_001})
    void write_arrayOfAnyLength_hasTheBytesOfSingleElementsAndReadsBack(int length) throws Exception {
        check(length, in -> in.readInts(length), (out, array) -> out.writeInts(array, 0, length));
        check(length, in -> in.readLongs(length), (out, array) -> out.writeLongs(array, 0, length));
        check(length, in -> in.readDoubles(length), (out, array) -> out.writeDoubles(array, 0, length));
        check(length, in -> in.readFloats(length), (out, array) -> out.writeFloats(array, 0, length));
        check(length, in -> in.readChars(length), (out, array) -> out.writeChars(array, 0, length));
        check(length, in -> in.readShorts(length), (out, array) -> out.writeShorts(array, 0, length));
    }

    private static <T> void check(int length, Function<Input, T> create, BiConsumer<Output, T> writeElements)
            throws Exception {
        byte[] bits = new byte[length * Long.BYTES];
        new Random(length).nextBytes(bits);
        T array = create.apply(new Input(bits));
        var expected = new Output(64, -1);
        expected.writeVarInt(length, true);
        writeElements.accept(expected, array);

        var out = new Output(64, -1);
        PrimitiveArrayEncoding.write(out, array);
        var in = new Input(new ByteArrayInputStream(expected.toBytes()), 4096);
        Object read = PrimitiveArrayEncoding.read(in, array.getClass().getComponentType(), expected.total());

        assertThat(out.toBytes()).as(array.getClass().getSimpleName()).isEqualTo(expected.toBytes());
        assertThat(read).isEqualTo(array);
    }
}
