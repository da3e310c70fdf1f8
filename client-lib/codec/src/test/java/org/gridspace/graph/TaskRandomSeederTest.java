package org.gridspace.graph;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TaskRandomSeederTest {
    static RandomGenerator[] sources() {
        return new RandomGenerator[] {
            new Random(5),
            new SplittableRandom(5),
            RandomGeneratorFactory.of("L64X128MixRandom").create(5)
        };
    }

    private static long first(byte[] source, long task) throws IOException, ClassNotFoundException {
        var copy = (RandomGenerator)
                ObjectGraph.read(source, TaskRandomSeederTest.class.getClassLoader(), ReadHooks.TRUSTING);
        TaskRandomSeeder.reseed(copy, task);
        return copy.nextLong();
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdk.random.L64X128MixRandom", "jdk.internal.random.L64X128MixRandom"})
    void generator_withTheClassNameOfAnyJava_continuesItsSequence(String name) throws Exception {
        RandomGenerator source = RandomGeneratorFactory.of("L64X128MixRandom").create(5);
        String own = source.getClass().getName();
        String stream = new String(ObjectGraph.write(source, WriteHooks.PLAIN), ISO_8859_1);
        String written = (char) (2 * own.length()) + own; // see StringEncoding
        assertThat(stream).contains(written);

        byte[] bytes =
                stream.replace(written, (char) (2 * name.length()) + name).getBytes(ISO_8859_1);

        assertThat(first(bytes, 0)).isEqualTo(source.nextLong());
    }

    @ParameterizedTest
    @MethodSource("sources")
    void reseed_ofManyTasks_drawsOtherNumbersInEach(RandomGenerator source) throws Exception {
        byte[] bytes = ObjectGraph.write(source, WriteHooks.PLAIN);
        Set<Long> drawn = new HashSet<>();

        for (int task = 0; task < 1000; task++) {
            drawn.add(first(bytes, task));
        }

        assertThat(drawn).hasSize(1000);
    }

    @ParameterizedTest
    @MethodSource("sources")
    void reseed_ofTheFirstTask_drawsWhatAThreadWould(RandomGenerator source) throws Exception {
        byte[] bytes = ObjectGraph.write(source, WriteHooks.PLAIN);

        assertThat(first(bytes, 0)).isEqualTo(source.nextLong());
    }

    @ParameterizedTest
    @MethodSource("sources")
    void reseed_ofTheSameTaskAgain_drawsTheSame(RandomGenerator source) throws Exception {
        byte[] bytes = ObjectGraph.write(source, WriteHooks.PLAIN);

        assertThat(first(bytes, 7)).isEqualTo(first(bytes, 7));
    }
}
