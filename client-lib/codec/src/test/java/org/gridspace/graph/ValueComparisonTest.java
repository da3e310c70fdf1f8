package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Serializable;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Date;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.graph.ObjectGraphTest.Link;
import org.gridspace.graph.PlatformValues.Value;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Timeout(60)
class ValueComparisonTest {
    record Tile(double[] values, double mean) {}

    static final class Fit implements Serializable {
        private static final long serialVersionUID = 1L;
        final transient int score;

        Fit(int score) {
            this.score = score;
        }
    }

    static final class Scores extends HashMap<String, Integer> {
        private static final long serialVersionUID = 1L;
        final transient int best;

        Scores(int best) {
            this.best = best;
        }
    }

    static final class Node {
        final int number;
        final Set<Node> neighbours = new HashSet<>();

        Node(int number) {
            this.number = number;
        }
    }

    static List<Value> values() {
        return PlatformValues.all();
    }

    private static Object copy(Object object) throws Exception {
        byte[] bytes = ObjectGraph.write(object, WriteHooks.PLAIN);
        return ObjectGraph.read(bytes, ValueComparisonTest.class.getClassLoader(), ReadHooks.TRUSTING);
    }

    @ParameterizedTest
    @MethodSource("values")
    void areSame_twoCopiesOfAValueOfTheJdk_isTrue(Value value) throws Exception {
        assertThat(ValueComparison.areSame(copy(value.object()), copy(value.object())))
                .isTrue();
    }

    static Stream<Arguments> differentValues() {
        return Stream.of(
                Arguments.of(new Fit(9), new Fit(25)),
                Arguments.of(new Scores(1), new Scores(2)),
                Arguments.of(new Tile(new double[] {1}, 0), new Tile(new double[] {2}, 0)),
                Arguments.of(new Tile(new double[0], 0.0), new Tile(new double[0], -0.0)),
                Arguments.of(new int[] {1}, new long[] {1}),
                Arguments.of(new Object[] {"a"}, new String[] {"a"}),
                Arguments.of(1, 1L),
                Arguments.of(new ArrayList<>(List.of(1)), new LinkedList<>(List.of(1))),
                Arguments.of(List.of(1, 2), List.of(2, 1)),
                Arguments.of(List.of(1, 2), Set.of(1, 2)),
                Arguments.of(Set.of(1, 2), Map.of(1, 2)),
                Arguments.of(Map.of(1, 2, 3, 4), Map.of(1, 4, 3, 2)),
                Arguments.of(new HashMap<>(Map.of(1, 2)), new HashMap<>(Map.of(2, 1))),
                Arguments.of(new ConcurrentHashMap<>(Map.of(1, 2)), new ConcurrentHashMap<>(Map.of(1, 3))),
                Arguments.of(new LinkedHashSet<>(List.of(1, 2)), new LinkedHashSet<>(List.of(2, 1))),
                Arguments.of(new TreeSet<Integer>(), new TreeSet<Integer>(Comparator.reverseOrder())),
                Arguments.of(new BigDecimal("1.0"), new BigDecimal("1.00")),
                Arguments.of(new Date(1), new Date(2)),
                Arguments.of(LocalDate.ofEpochDay(1), LocalDate.ofEpochDay(2)),
                Arguments.of(Optional.of("a"), Optional.of("b")),
                Arguments.of(Path.of("a"), Path.of("b")),
                Arguments.of(new StringBuilder("a"), new StringBuilder("b")),
                Arguments.of(ByteBuffer.wrap(new byte[] {1}), ByteBuffer.wrap(new byte[] {2})),
                Arguments.of(new IllegalStateException("a"), new IllegalStateException("b")));
    }

    @ParameterizedTest
    @MethodSource("differentValues")
    void comparison_differentValues_isFalseWhoeverSentThem(Object one, Object other) {
        assertThat(ValueComparison.areSame(one, other)).isFalse();
        assertThat(ValueComparison.areSame(other, one)).isFalse();
        assertThat(ValueComparison.confirms(one, other)).isFalse();
    }

    @Test
    void areSame_differencesThatAreNoPartOfTheValue_areIgnored() {
        int[] shared = {1};
        var wide = new HashSet<String>(1_000);
        wide.addAll(List.of("Aa", "BB", "c"));
        var thrownHere = new IllegalStateException("a");

        assertThat(ValueComparison.areSame(List.of(shared, shared), List.of(new int[] {1}, new int[] {1})))
                .isTrue();
        assertThat(ValueComparison.areSame(wide, new HashSet<>(List.of("c", "BB", "Aa"))))
                .isTrue();
        assertThat(ValueComparison.areSame(thrownHere, new IllegalStateException("a")))
                .isTrue();
        assertThat(ValueComparison.areSame(
                        new Tile(new double[0], Double.NaN),
                        new Tile(new double[0], Double.longBitsToDouble(-1L << 51))))
                .isTrue();
    }

    /** Returns the nodes of a ring with chords, in sets whose order depends on the seed and on identity. */
    private static Set<Node> ring(int size, int chord, long seed) {
        List<Node> nodes =
                new ArrayList<>(IntStream.range(0, size).mapToObj(Node::new).toList());
        nodes.forEach(node -> node.neighbours.addAll(
                List.of(nodes.get((node.number + 1) % size), nodes.get((node.number + chord) % size))));
        Collections.shuffle(nodes, new Random(seed));
        return new HashSet<>(nodes);
    }

    @Test
    void areSame_cyclicGraphsInHashSets_comparesTheirStructure() {
        assertThat(ValueComparison.areSame(ring(10_000, 7, 1), ring(10_000, 7, 2)))
                .isTrue();
        assertThat(ValueComparison.areSame(ring(10_000, 7, 1), ring(10_000, 8, 1)))
                .isFalse();
    }

    @Test
    void areSame_deepOrHeavilySharedValues_ends() {
        Object one = "leaf";
        Object other = "leaf";
        for (int i = 0; i < 200; i++) {
            one = List.of(one, one);
            other = List.of(other, other);
        }

        assertThat(ValueComparison.areSame(one, other)).isTrue();
        assertThat(ValueComparison.areSame(Link.chain(200_000), Link.chain(200_000)))
                .isTrue();
        assertThat(ValueComparison.areSame(Link.chain(200_000), Link.chain(200_001)))
                .isFalse();
    }
}
