package org.gridspace.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.library.Lazy;
import com.example.library.Model;
import com.example.library.OpenHashSet;
import com.example.library.Symbol;
import com.example.library.Unit;
import java.awt.Point;
import java.awt.Rectangle;
import java.awt.geom.Line2D;
import java.awt.image.BufferedImage;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.graph.ValueComparison;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.allow.ClassPatterns;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.Type;
import org.opentest4j.TestAbortedException;

/** Tests which values are accepted in results from an untrusted worker. */
class UntrustedResultTest {
    private static final String LIBRARY = "com.example.library.**";

    private final UntrustedChannel channel =
            new UntrustedChannel(Model.class, Symbol.class, OpenHashSet.class, Lazy.class);

    private static void assertRefused(ThrowingCallable sending, String type, String pattern) {
        assertThatThrownBy(sending)
                .isInstanceOf(RefusedClassException.class)
                .hasMessageContainingAll(type, "acceptResults(\"" + pattern + "\")");
    }

    static List<Object> values() {
        var settings = new Properties();
        settings.setProperty("a", "1");
        var sum = new LongAdder();
        sum.add(7);
        return List.of(
                new LinkedList<>(List.of(1, 2)),
                new ArrayDeque<>(List.of(1, 2)),
                new StringBuilder("text"),
                new Hashtable<>(Map.of("a", 1)),
                settings,
                List.of("a"),
                Map.of("a", 1, "b", 2),
                Arrays.asList(1, 2),
                sum,
                IntStream.range(0, 9).summaryStatistics(),
                new HashMap<>(Map.of(1, 2)).keySet(),
                DateTimeFormatter.ofPattern("yyyy"),
                Path.of("a"),
                new Point(1, 2),
                new Rectangle(1, 2, 3, 4),
                new Line2D.Double(1, 2, 3, 4).getP1());
    }

    /** The superclasses of these values must be allowed too. */
    @ParameterizedTest
    @MethodSource("values")
    void dataOfTheJdk_isLetIn(Object value) throws Exception {
        Object read = channel.send(value);
        assertThat(read).isInstanceOf(value.getClass()).hasToString(value.toString());
    }

    static Stream<Object> valuesOfTheJdkAndOfLibraries() {
        var model = new Model(1, 3);
        model.shapes.add(Unit.METER);
        List<Vertex> all = IntStream.range(0, 100).mapToObj(Vertex::new).toList();
        all.forEach(vertex -> vertex.neighbors.addAll(all));
        return Stream.concat(
                values().stream(),
                Stream.of(
                        model,
                        Set.of(new Model(1), new Model(2), new Model(3)),
                        new OpenHashSet().with("a").with(List.of(1, 2)),
                        new BufferedImage(300, 300, BufferedImage.TYPE_INT_RGB),
                        new TestAbortedException("why"),
                        Map.Entry.comparingByValue(),
                        all));
    }

    @ParameterizedTest
    @MethodSource("valuesOfTheJdkAndOfLibraries")
    void copies_fromATrustedAndFromUntrustedWorkers_agree(Object value) throws Exception {
        Object trusted = ObjectGraph.read(
                ObjectGraph.write(value, WriteHooks.PLAIN), getClass().getClassLoader(), ReadHooks.TRUSTING);

        assertThat(ValueComparison.confirms(trusted, channel.send(value))).isTrue();
        assertThat(ValueComparison.areSame(channel.send(value), channel.send(value)))
                .isTrue();
    }

    @Test
    void copiesOfALibrarysObject_thatDifferInAFieldWhichItsHooksRestore_doNotAgree() throws Exception {
        var wrong = new Model(1, 3);
        wrong.sum++;

        assertThat(ValueComparison.areSame(channel.send(new Model(1, 3)), channel.send(wrong)))
                .isFalse();
        assertThat(ValueComparison.confirms(new Model(1, 3), channel.send(new Model(1, 4))))
                .isFalse();
    }

    @Test
    void sublist_ofAListThatWasChanged_canBeRead() throws Exception {
        for (List<Integer> list : List.<List<Integer>>of(new ArrayList<>(), new LinkedList<>())) {
            list.addAll(List.of(3, 1, 2));
            list.sort(null);

            assertThat(channel.send(list.subList(0, 2))).isEqualTo(List.of(1, 2));
        }
    }

    @Test
    void image_arrives() throws Exception {
        assertThat(channel.send(new BufferedImage(3, 1, BufferedImage.TYPE_INT_RGB))
                        .getWidth())
                .isEqualTo(3);
    }

    @Test
    void objectOfALibrary_arrivesOnlyIfTheCodeNamesIt() throws Exception {
        assertThat(new UntrustedChannel(Type.class).send(Type.INT_TYPE)).hasToString("I");
        assertRefused(() -> channel.send(Type.INT_TYPE), Type.class.getName(), "org.objectweb.asm.**");
    }

    @Test
    void objectWithHooks_arrivesCompleteWithoutThem() throws Exception {
        var model = new Model(1, 3);
        model.shapes.add(Unit.METER);

        Model read = new UntrustedChannel(Model.class).send(model);

        assertThat(read.hasRunHook).isFalse();
        assertThat(read.sum).isEqualTo(4);
        assertThat(read.scale.applyAsDouble(2)).isEqualTo(0.5);
        assertThat(read.shapes).singleElement().isSameAs(Unit.METER);
    }

    @Test
    void hooks_runOnlyIfTheyAreAccepted() throws Exception {
        byte[] withHooks = ObjectGraph.write(new Model(1), WriteHooks.PLAIN);

        assertRefused(() -> channel.read(withHooks), Model.class.getName(), LIBRARY);
        assertThat(channel.accepting(LIBRARY).send(new Model(1)).hasRunHook).isTrue();
    }

    @Test
    void formForUntrustedWorkers_isAlsoReadByTheGeneralReader() throws Exception {
        var read =
                (Model) ObjectGraph.read(channel.write(new Model(2)), getClass().getClassLoader(), ReadHooks.TRUSTING);
        assertThat(read.sum).isEqualTo(2);
    }

    @Test
    void hashTable_withKeysThatAreValues_keepsItsKeysAndItsMarkers() throws Exception {
        OpenHashSet read = channel.send(new OpenHashSet().with("a").with(List.of(1, 2)));

        assertThat(List.of(read.contains("a"), read.contains(List.of(1, 2)), read.contains("b")))
                .containsExactly(true, true, false);
    }

    static List<Object> objectsThatNeedTheirHooks() {
        var withThread = new Model(1);
        withThread.attachment = Thread.currentThread();
        return List.of(
                Symbol.of("a"),
                withThread,
                new OpenHashSet().with(TimeUnit.DAYS),
                new OpenHashSet().with(List.of(String.class)));
    }

    @ParameterizedTest
    @MethodSource("objectsThatNeedTheirHooks")
    void objectThatWouldDifferWithoutItsHooks_isRefusedUntilItIsAccepted(Object value) throws Exception {
        assertRefused(() -> channel.send(value), value.getClass().getName(), LIBRARY);
        assertThat(channel.accepting(LIBRARY).send(value)).isInstanceOf(value.getClass());
    }

    @Test
    void classThatNoFieldDeclares_isRefusedAndNotInitialized() throws Exception {
        String name = "com.example.library.Unrelated";
        byte[] forged =
                ("\1\1\0" + (char) (2 * name.length()) + name + "\0\10\0\1").getBytes(StandardCharsets.ISO_8859_1);

        assertRefused(() -> channel.read(forged), name, LIBRARY);
        assertThat(System.getProperty(name)).isNull();
    }

    @Test
    void exceptionOfALibrary_arrivesAlthoughTheCodeDoesNotNameIt() throws Exception {
        assertThat(channel.send(new TestAbortedException("why")))
                .isInstanceOf(TestAbortedException.class)
                .hasMessage("why");
    }

    @Test
    void lambdaOfTheProgram_isRefusedAndOneOfTheJdkArrives() throws Exception {
        Function<Integer, Integer> own = n -> n + 1;
        Comparator<Map.Entry<String, Integer>> byValue = Map.Entry.comparingByValue();

        assertThatThrownBy(() -> channel.send(own)).isInstanceOf(RefusedClassException.class);
        assertThat(channel.accepting(getClass().getName()).send(own).apply(1)).isEqualTo(2);
        assertThat(channel.send(byValue).compare(Map.entry("b", 1), Map.entry("a", 2)))
                .isNegative();
    }

    @Test
    void lambdaThatItsClassDoesNotCreate_isRefused() throws Exception {
        String honest = new String(channel.write(new Model(1)), StandardCharsets.ISO_8859_1);
        assertThat(honest).contains("lambda$restore$0");
        byte[] forged = honest.replace("lambda$restore$0", "lambda$restore$9").getBytes(StandardCharsets.ISO_8859_1);

        assertRefused(() -> channel.read(forged), "lambda", LIBRARY);
    }

    @Test
    void reflectionAndStreamsOfTheProcess_areRefused() throws Exception {
        assertRefused(() -> channel.send(String.class.getMethod("length")), "Method", "java.lang.reflect.Method");
        assertRefused(() -> channel.send(System.getLogger("a")), "System", "java.lang.System");
    }

    @Test
    void libraryKey_thatWouldCallAFunctionOrLoop_isRefused() throws Exception {
        var key = new Lazy();
        Set<Object> set = new HashSet<>(Set.of(key));
        assertThat(channel.send(set)).hasSize(1);

        key.source = new Lazy.Constant();
        assertRefused(() -> channel.send(set), Lazy.Constant.class.getName(), LIBRARY);
        assertThat(channel.send(List.of(key))).hasSize(1);

        key.source = null;
        key.next = key;
        assertRefused(() -> channel.send(set), "cycle", LIBRARY);
    }

    static final class Vertex {
        final int id;
        final Set<Vertex> neighbors = new HashSet<>();

        Vertex(int id) {
            this.id = id;
        }

        @Override
        public int hashCode() {
            return id;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Vertex that && id == that.id;
        }
    }

    @Test
    void denseGraph_whoseKeysHashOnlyTheirNumbers_arrives() throws Exception {
        List<Vertex> all = IntStream.range(0, 100).mapToObj(Vertex::new).toList();
        all.forEach(vertex -> vertex.neighbors.addAll(all));

        assertThat(channel.send(all).get(7).neighbors.containsAll(all)).isTrue();
    }

    @Test
    void keyThatIsTooDeepOrTooExpensive_isRefused() {
        for (int width : new int[] {1, 2}) {
            List<Object> key = new ArrayList<>();
            Set<Object> set = new HashSet<>(Set.of(key));
            List<Object> inner = List.of();
            for (int i = 0; i < (width == 1 ? 100_000 : 60); i++) {
                inner = new ArrayList<>(Collections.nCopies(width, inner));
            }
            key.add(inner);

            assertRefused(() -> channel.send(set), "takes longer", "java.util.HashSet");
        }
    }

    /** A key that takes its final hash code after it has been inserted. */
    static final class Mutable implements Serializable {
        private static final long serialVersionUID = 1L;
        int hash;

        @Override
        public int hashCode() {
            return hash;
        }

        @Override
        public boolean equals(Object other) {
            return other == this;
        }
    }

    @Test
    void keysThatAllCollide_areRefusedBeforeTheyAreInserted() {
        List<Mutable> keys =
                IntStream.range(0, 50_000).mapToObj(i -> new Mutable()).toList();
        IntStream.range(0, keys.size()).forEach(i -> keys.get(i).hash = i);
        Map<Object, Object> map = new ConcurrentHashMap<>();
        keys.forEach(key -> map.put(key, ""));
        List<Object> tables = List.of(map, Set.copyOf(keys));
        keys.forEach(key -> key.hash = 0);

        for (Object table : tables) {
            assertThatThrownBy(() -> channel.send(table)).hasMessageContaining("takes longer");
        }
    }

    @Test
    void tableThatIsLargerThanTheData_isRefused() {
        assertRefused(
                () -> channel.send(Collections.nCopies(Integer.MAX_VALUE, "")),
                "more memory",
                "java.util.Collections$CopiesList");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "*", "**", "org.", "org..acme", "org.*.Model", "org.acme*", "org/acme/Model", "a.B, a.C"})
    void pattern_thatIsMalformed_isRejected(String pattern) {
        assertThatThrownBy(() -> ClassPatterns.check(List.of(pattern)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("\"" + pattern + "\"");
    }

    @Test
    void patterns_matchClassesPackagesAndTrees() {
        assertThat(List.of("java.util.Map", "java.util.Map$Entry", "java.util.*", "java.**"))
                .allMatch(pattern -> ClassPatterns.of(List.of(pattern)).matches(Map.Entry.class));
        assertThat(List.of("java.util.Ma", "java.*", "java.ut.**"))
                .noneMatch(pattern -> ClassPatterns.of(List.of(pattern)).matches(Map.Entry.class));
    }
}
