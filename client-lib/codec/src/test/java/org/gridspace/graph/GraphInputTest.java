package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esotericsoftware.kryo.KryoException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GraphInputTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 4095, 4096, 4097, 100_000})
    void bytes_betweenSmallValues_arriveInOrderAndAreCounted(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        var stream = new ByteArrayOutputStream();
        var out = new GraphOutput(stream);
        out.writeInt(1);
        out.writeBytes(bytes);
        out.writeInt(2);
        out.flush();
        var in = new GraphInput(new ByteArrayInputStream(stream.toByteArray()));

        assertThat(in.readInt()).isOne();
        assertThat(in.readBytes(length)).isEqualTo(bytes);
        assertThat(in.total()).isEqualTo(length + 4);
        assertThat(in.readInt()).isEqualTo(2);
        assertThat(in.total()).isEqualTo(out.total()).isEqualTo(length + 8);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4096, 99_999})
    void readBytes_ofATruncatedStream_fails(int available) {
        var in = new GraphInput(new ByteArrayInputStream(new byte[available]));

        assertThatThrownBy(() -> in.readBytes(100_000)).isInstanceOf(KryoException.class);
    }
}
