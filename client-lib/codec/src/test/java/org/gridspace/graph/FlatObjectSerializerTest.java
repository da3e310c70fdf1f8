package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FlatObjectSerializerTest {
    private final FlatObjectSerializer.Reader reader =
            new FlatObjectSerializer.Reader(FlatObjectSerializerTest.class.getClassLoader());

    private static Callable<String> mixed(
            byte b, char c, long l, float f, boolean z, @Nullable Double d, @Nullable String s) {
        return () -> b + " " + c + " " + l + " " + f + " " + z + " " + d + " " + s;
    }

    @SuppressWarnings("ReferenceEquality")
    private static Callable<Boolean> same(String one, String other) {
        return () -> (Object) one == other;
    }

    private record Square(int side, String unit) implements Callable<String> {
        @Override
        public String call() {
            return side * side + unit;
        }
    }

    private static class Plain implements Callable<String> {
        private final long number;
        private final String text;

        Plain(long number, String text) {
            this.number = number + 1;
            this.text = text;
        }

        @Override
        public String call() {
            return text + number;
        }
    }

    private record Resolving(int number) implements Serializable {
        private Object readResolve() {
            return new Resolving(number + 1);
        }
    }

    private static FlatObjectSerializer writerOf(Object lambda) {
        return Objects.requireNonNull(FlatObjectSerializer.of(lambda));
    }

    @Test
    void read_objectsOfSeveralClassesInTurn_haveTheirOwnValues() throws Exception {
        List<Callable<?>> tasks = List.of(
                mixed((byte) -1, '€', Long.MIN_VALUE, Float.NaN, true, -0.0, "größer €"),
                () -> "nothing",
                new Square(3, " m"),
                new Plain(1, "number "),
                mixed((byte) 2, 'x', 3, 4, false, null, null),
                "receiver"::length);

        for (Callable<?> task : tasks) {
            byte[] bytes = Objects.requireNonNull(writerOf(task).write(task));
            assertThat(((Callable<?>) reader.read(bytes, ReadHooks.TRUSTING)).call())
                    .isEqualTo(task.call());
        }
    }

    @Test
    void write_laterInstance_containsNothingOfTheFirst() {
        assertThat(writerOf(same("secret", "a")).write(same("b", "c")))
                .asString()
                .doesNotContain("secret");
    }

    @Test
    void write_sameStringTwiceOrAnotherLambda_declines() {
        FlatObjectSerializer writer = writerOf(same("a", "b"));

        assertThat(writer.write(same("a", "a"))).isNull();
        assertThat(writer.write((Callable<Integer>) () -> 1)).isNull();
    }

    @Test
    void of_objectsInFieldsOrSerializationMethodsOrASuperclass_isNull() {
        int[] numbers = {1};

        assertThat(FlatObjectSerializer.of((Callable<Integer>) () -> numbers[0]))
                .isNull();
        assertThat(FlatObjectSerializer.of(new Resolving(1))).isNull();
        assertThat(FlatObjectSerializer.of(new Plain(1, "") {})).isNull();
    }
}
