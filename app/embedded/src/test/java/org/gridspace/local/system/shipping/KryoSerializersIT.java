package org.gridspace.local.system.shipping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.esotericsoftware.kryo.Kryo;
import com.esotericsoftware.kryo.Serializer;
import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.Deflater;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.junit.jupiter.api.Test;

/** Tests that a job's Kryo serializers copy what Gridspace cannot. */
class KryoSerializersIT {
    /** Holds native memory, which a copy has to allocate again. */
    private static final class Packer {
        private final int level;
        private final Deflater deflater;

        Packer(int level) {
            this.level = level;
            this.deflater = new Deflater(level);
        }

        int packedSize() {
            deflater.reset();
            deflater.setInput(new byte[1_000]);
            deflater.finish();
            return deflater.deflate(new byte[2_000]);
        }
    }

    private static final class PackerSerializer extends Serializer<Packer> {
        @Override
        public void write(Kryo kryo, Output output, Packer packer) {
            output.writeInt(packer.level);
        }

        @Override
        public Packer read(Kryo kryo, Input input, Class<? extends Packer> type) {
            return new Packer(input.readInt());
        }
    }

    @Test
    void kryoSerializer_ofAClassWithNativeMemory_copiesItInBothDirections() throws Exception {
        var packer = new Packer(0);
        JobOptions options = JobOptions.builder()
                .kryoSerializer(Packer.class, PackerSerializer.class)
                .failOnWarnings()
                .build();
        try (Grid grid = Grid.local(1);
                GridExecutor plain = grid.executor("plain");
                GridExecutor pool = grid.executor("kryo", options)) {
            Supplier<Packer> broadcast = pool.broadcast(packer);

            assertThat(pool.submit(() -> packer.packedSize()).get()).isEqualTo(packer.packedSize());
            assertThat(pool.submit(() -> broadcast.get().packedSize()).get()).isEqualTo(packer.packedSize());
            assertThat(pool.map(IntStream.range(0, 10).mapToObj(Packer::new), each -> new Packer(9 - each.level))
                            .toList())
                    .extracting(each -> each.level)
                    .containsExactly(9, 8, 7, 6, 5, 4, 3, 2, 1, 0);
            assertThatThrownBy(() -> plain.submit(() -> packer.packedSize())).hasMessageContaining("kryoSerializer");
        }
    }

    private record Box(List<Object> values) {}

    private static final class BoxSerializer extends Serializer<Box> {
        @Override
        public void write(Kryo kryo, Output output, Box box) {
            kryo.writeClassAndObject(output, box.values().toArray());
        }

        @Override
        public Box read(Kryo kryo, Input input, Class<? extends Box> type) {
            return new Box(List.of((Object[]) kryo.readClassAndObject(input)));
        }
    }

    @Test
    void kryoSerializer_thatLeavesValuesOfTheJdkToKryo_copiesThem() throws Exception {
        var box = new Box(List.of(
                new UUID(1, 2),
                URI.create("urn:a"),
                Pattern.compile("a+"),
                new AtomicBoolean(true),
                new AtomicInteger(3),
                new AtomicLong(4),
                new AtomicReference<>("five")));
        JobOptions options = JobOptions.builder()
                .kryoSerializer(Box.class, BoxSerializer.class)
                .failOnWarnings()
                .build();
        try (Grid grid = Grid.local(1);
                GridExecutor pool = grid.executor("kryo", options)) {
            assertThat(pool.submit(() -> new Box(box.values())).get()).hasToString(box.toString());
        }
    }

    @Test
    void kryoSerializer_forAResultInProcess_namesTheLimit() {
        JobOptions options = JobOptions.builder()
                .kryoSerializer(Packer.class, PackerSerializer.class)
                .build();
        try (Grid grid = Grid.inProcess();
                GridExecutor pool = grid.executor("kryo", options)) {
            assertThatThrownBy(() -> pool.submit(() -> new Packer(1)).get())
                    .hasMessageContaining("not for results on Grid.inProcess");
        }
    }

    @Test
    void kryoSerializer_thatIsNone_isRefusedAtOnce() {
        assertThatThrownBy(() -> JobOptions.builder().kryoSerializer(Packer.class, Packer.class))
                .hasMessageContaining("must extend Kryo's Serializer");
    }
}
