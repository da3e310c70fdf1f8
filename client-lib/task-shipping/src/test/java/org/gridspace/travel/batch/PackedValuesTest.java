package org.gridspace.travel.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PackedValuesTest {
    private static PackedValues pack(Stream<?> values) {
        var builder = new PackedValues.Builder();
        values.forEach(builder::add);
        return builder.build();
    }

    private static List<Object> unpack(PackedValues values) {
        List<Object> all = new ArrayList<>();
        for (int i = 0; i < values.size(); i++) {
            all.add(values.get(i));
        }
        return all;
    }

    static Stream<List<?>> lists() {
        return Stream.of(
                List.of(-1, 0, 1),
                List.of(Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE),
                List.of(Integer.MAX_VALUE, Integer.MIN_VALUE),
                List.of(0.0, Double.MIN_VALUE, -0.0, Double.NaN),
                List.of(1, 2, 3L, 4L),
                List.of(1L, 2L, 9L, 4L, "five"),
                Arrays.asList(null, 1, 2),
                IntStream.range(0, 100).map(n -> n == 50 ? 0 : n).boxed().toList());
    }

    @ParameterizedTest
    @MethodSource("lists")
    void get_anyValues_returnsThemWithTheirTypes(List<?> values) {
        PackedValues packed = pack(values.stream());

        assertThat(unpack(packed)).isEqualTo(values);
        assertThat(unpack(packed.slice(1, values.size()))).isEqualTo(values.subList(1, values.size()));
        assertThat(unpack(Objects.requireNonNull(PackedValues.ofArray(packed.toArray()))))
                .isEqualTo(values);
    }

    @Test
    void build_consecutiveNumbers_takesNoSpacePerElement() throws IOException {
        assertThat(ObjectGraph.write(pack(LongStream.range(5, 100_000).boxed()), WriteHooks.PLAIN))
                .hasSizeLessThan(200);
    }
}
