package org.gridspace.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.Serializable;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.gridspace.graph.PlatformValues.Value;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ObjectGraphTest {
    static List<Value> values() {
        return PlatformValues.all();
    }

    @SuppressWarnings("unchecked")
    private static <T> T copy(T object) throws IOException, ClassNotFoundException {
        byte[] bytes = ObjectGraph.write(object, WriteHooks.PLAIN);
        return (T) Objects.requireNonNull(ObjectGraph.read(bytes, loader(), ReadHooks.TRUSTING));
    }

    private static ClassLoader loader() {
        return ObjectGraphTest.class.getClassLoader();
    }

    @ParameterizedTest
    @MethodSource("values")
    void copy_ofValueOfTheJdk_isLikeIt(Value value) throws Exception {
        Object copy = copy(value.object());

        assertThat(value.view().apply(copy)).isEqualTo(value.view().apply(value.object()));
    }

    static class Link {
        @Nullable
        Link next;

        int number;
        transient String note = "kept, as no serialization was asked for";

        static Link chain(int length) {
            Link first = new Link();
            for (int i = 1; i < length; i++) {
                Link link = new Link();
                link.next = first;
                link.number = i;
                first = link;
            }
            return first;
        }
    }

    @Test
    void copy_ofMillionLinkedObjects_hasAllOfThem() throws Exception {
        Link copy = copy(Link.chain(1_000_000));

        int count = 0;
        for (Link link = copy; link != null; link = link.next) {
            count++;
        }
        assertThat(count).isEqualTo(1_000_000);
        assertThat(copy.note).startsWith("kept");
    }

    @Test
    void copy_ofDeepCollections_hasTheirDepth() throws Exception {
        List<Object> deep = new ArrayList<>();
        for (int i = 0; i < 100_000; i++) {
            deep = new ArrayList<>(List.of(deep));
        }

        List<?> copy = copy(deep);

        int depth = 0;
        for (; !copy.isEmpty(); copy = (List<?>) copy.get(0)) {
            depth++;
        }
        assertThat(depth).isEqualTo(100_000);
    }

    /** A tree node whose hash code depends on all its ancestors. */
    static class Folder {
        final @Nullable Folder parent;
        final String name;
        final Set<Folder> inside = new HashSet<>();
        final Map<Folder, String> notes = new HashMap<>();

        Folder(@Nullable Folder parent, String name) {
            this.parent = parent;
            this.name = name;
            if (parent != null) {
                parent.inside.add(this);
                parent.notes.put(this, name);
            }
        }

        @Override
        public int hashCode() {
            return name.hashCode() + 31 * Objects.hashCode(parent);
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Folder folder && folder.name.equals(name) && Objects.equals(folder.parent, parent);
        }
    }

    @Test
    void copy_ofKeysThatKnowTheirMap_areFoundInIt() throws Exception {
        Folder root = new Folder(null, "root");
        Folder usr = new Folder(root, "usr");
        Folder bin = new Folder(usr, "bin");

        Folder copy = copy(bin);

        Folder above = Objects.requireNonNull(copy.parent);
        assertThat(above.inside).contains(copy);
        assertThat(above.notes).containsEntry(copy, "bin");
        assertThat(Objects.requireNonNull(above.parent).inside).contains(above);
    }

    record Group(String name, List<Object> members) {}

    @Test
    void copy_ofCycleThroughRecordAndList_isTheSameCycle() throws Exception {
        var members = new ArrayList<Object>();
        var group = new Group("a", members);
        members.add(group);
        members.add(members);

        Group copy = copy(group);

        assertThat(copy.members().get(0)).isSameAs(copy);
        assertThat(copy.members().get(1)).isSameAs(copy.members());
    }

    @Test
    void copy_ofArrayThatHoldsItself_holdsItself() throws Exception {
        Object[] array = new Object[2];
        array[0] = array;

        Object[] copy = copy(array);

        assertThat(copy[0]).isSameAs(copy);
    }

    @Test
    void copy_ofOneObjectTwice_isOneObject() throws Exception {
        Object one = new Object();
        String text = new String("a");

        List<Object> copy = copy(Arrays.asList(one, one, text, text, new String("a")));

        assertThat(copy.get(1)).isSameAs(copy.get(0));
        assertThat(copy.get(3)).isSameAs(copy.get(2));
        assertThat(copy.get(4)).isNotSameAs(copy.get(2));
    }

    static class Counter {
        int count;
        final Runnable more = () -> count++;
    }

    @Test
    void copy_ofLambdaThatKnowsItsObject_changesTheCopy() throws Exception {
        Counter counter = new Counter();
        Counter copy = copy(counter);

        copy.more.run();

        assertThat(copy.count).isEqualTo(1);
        assertThat(counter.count).isZero();
    }

    /** Defined again by another class loader, as a program's classes are in a sandbox process. */
    static final class Rule implements Supplier<Function<Integer, Integer>> {
        @Override
        public Function<Integer, Integer> get() {
            int more = 2;
            return n -> n + more;
        }
    }

    @Test
    void read_withProgramsLoader_findsItsClassesAndMakesTheirLambdas() throws Exception {
        List<URL> places = new ArrayList<>();
        for (String place : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            places.add(Path.of(place).toUri().toURL());
        }
        try (var program = new URLClassLoader(places.toArray(new URL[0]), ClassLoader.getPlatformClassLoader())) {
            byte[] bytes = ObjectGraph.write(List.of(new Rule().get(), new Rule()), WriteHooks.PLAIN);

            List<?> copy = (List<?>) Objects.requireNonNull(ObjectGraph.read(bytes, program, ReadHooks.TRUSTING));

            assertThat(copy.get(1).getClass().getClassLoader()).isSameAs(program);
            @SuppressWarnings("unchecked")
            var function = (Function<Integer, Integer>) copy.get(0);
            assertThat(function.apply(1)).isEqualTo(3);
        }
    }

    @Test
    void write_ofManyCauses_namesEachLineOfCodeOnce() throws Exception {
        Exception failure = new Exception("first");
        for (int i = 0; i < 600; i++) {
            failure = new Exception("next", failure);
        }

        byte[] bytes = ObjectGraph.write(failure, WriteHooks.PLAIN);

        assertThat(bytes).hasSizeLessThan(600 * (failure.getStackTrace().length * 2 + 100));
    }

    @Test
    void write_ofSynchronizedMapThatChanges_isOneMomentOfIt() throws Exception {
        Map<Integer, Integer> map = Collections.synchronizedMap(new HashMap<>());
        var isDone = new AtomicBoolean();
        var other = new Thread(() -> {
            for (int i = 0; !isDone.get(); i++) {
                map.put(i % 1000, i);
                map.remove((i + 500) % 1000);
            }
        });
        other.start();
        try {
            for (int i = 0; i < 300; i++) {
                assertThat(copy(map)).hasSizeLessThanOrEqualTo(1000);
            }
        } finally {
            isDone.set(true);
            other.join();
        }
    }

    static class Service {
        final Thread thread = new Thread();
        final String name = "a";
    }

    static final class Order extends Service implements Serializable {
        private static final long serialVersionUID = 1L;
        final int number = 5;
    }

    @Test
    void copy_ofSerializableBelowWhatCantTravel_goesWithoutThat() throws Exception {
        Order copy = copy(new Order());

        assertThat(copy.number).isEqualTo(5);
        assertThat(copy.name).isEqualTo("a");
        assertThat(copy.thread).isNull();
    }

    private static void refuses(Object object, String... words) {
        assertThatThrownBy(() -> ObjectGraph.write(object, WriteHooks.PLAIN))
                .isInstanceOf(CannotTravel.class)
                .message()
                .contains(words);
    }

    @Test
    void write_ofThreadInField_namesFieldAndRemedy() {
        refuses(
                Map.of("x", new Service()),
                "field `thread` of " + Service.class.getName() + " holds a java.lang.Thread",
                "start it in the task");
    }

    @Test
    void write_ofOpenFile_saysWhatHasIt() throws IOException {
        try (var file = new FileInputStream("/dev/null")) {
            var scanner = new Scanner(file);
            Supplier<String> task = () -> scanner.next();

            refuses(
                    task,
                    "captured argument 1 of the lambda in " + ObjectGraphTest.class.getName(),
                    "a java.util.Scanner that contains a java.io.FileInputStream",
                    "open it in the task");
        }
    }

    @Test
    void write_ofLatch_advisesTheGridsOwn() {
        refuses(List.of(new CountDownLatch(1)), "GridCountDownLatch");
    }

    @Test
    void read_ofDamagedBytes_failsAsReading() throws Exception {
        byte[] right = ObjectGraph.write(
                List.of(new Folder(null, "a"), new HashMap<>(Map.of(1, "b")), new int[9]), WriteHooks.PLAIN);
        var random = new Random(20_251_222);
        for (int i = 0; i < 20_000; i++) {
            byte[] damaged = right.clone();
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            try {
                ObjectGraph.read(damaged, loader(), ReadHooks.TRUSTING);
            } catch (IOException | ClassNotFoundException e) {
                assertThat(e).isNotNull(); // only these exceptions are acceptable
            }
        }
    }
}
