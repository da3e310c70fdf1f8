package org.gridspace.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Serializable;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.jini.core.entry.UnusableEntryException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests which classes from a different code source than any entry class may be decoded, and that none of their code
 * runs during decoding.
 */
@Timeout(
        value = 10,
        unit = TimeUnit.MINUTES,
        threadMode = Timeout.ThreadMode.SAME_THREAD) // load() sets this thread's class loader
class TattlersTest {
    static final String TOLD = "gridspace.test.told";
    private static final String STRANGER = "org.gridspace.codec.Stranger$";

    /** Keeps the test's own objects reachable, so that only a decoded copy can record a call of its finalizer. */
    private static final List<Object> ORIGINALS = new ArrayList<>();

    private final ClassLoader before = Thread.currentThread().getContextClassLoader();
    private final EntryCodec codec = new EntryCodec();

    @TempDir
    static Path elsewhere;

    private URLClassLoader loader;

    /**
     * Loads renamed copies of the classes. Under their original names, the entry class's loader would find them, and
     * they would count as coming from the same code source.
     */
    @BeforeEach
    void load() throws Exception {
        String folder = Tattlers.class.getPackageName().replace('.', '/');
        Path target = Files.createDirectories(elsewhere.resolve(folder));
        Path own = Path.of(Tattlers.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        try (DirectoryStream<Path> files = Files.newDirectoryStream(own.resolve(folder), "Tattlers{.class,$*}")) {
            for (Path file : files) {
                String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
                Files.writeString(
                        target.resolve(renamed(file.getFileName().toString())),
                        renamed(bytes),
                        StandardCharsets.ISO_8859_1);
            }
        }
        loader = new URLClassLoader(new URL[] {elsewhere.toUri().toURL()}, before);
        Thread.currentThread().setContextClassLoader(loader);
    }

    private static String renamed(String text) {
        return text.replace("Tattlers", "Stranger");
    }

    @AfterEach
    void tearDown() throws IOException {
        Thread.currentThread().setContextClassLoader(before);
        System.clearProperty(TOLD);
        loader.close();
    }

    private Object make(String name, Object... arguments) {
        try {
            Class<?> type = Class.forName(STRANGER + name, true, loader);
            if (type.isEnum()) {
                return type.getEnumConstants()[0];
            }
            Constructor<?> constructor = type.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            Object original = constructor.newInstance(arguments);
            ORIGINALS.add(original);
            return original;
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    /**
     * Encodes and decodes a value. The codec's entry classes come from the test classes, but the value's class comes
     * from a different code source.
     */
    private Object sent(Object value) throws UnusableEntryException {
        byte[] encoded = Holder.encode(codec, value);
        System.clearProperty(TOLD);
        return Holder.decode(codec, encoded);
    }

    private void made(Object value) throws UnusableEntryException {
        assertThat(sent(value).getClass()).isSameAs(value.getClass());
        assertThat(System.getProperty(TOLD)).isNull();
    }

    private void refused(Object value) {
        assertThatThrownBy(() -> sent(value))
                .isInstanceOfSatisfying(
                        UnusableEntryException.class,
                        problem ->
                                assertThat(problem.nestedExceptions[0]).hasMessageContaining("during deserialization"));
        assertThat(System.getProperty(TOLD)).isNull();
    }

    private static <T extends Collection<Object>> T with(T collection, Object element) {
        collection.add(element);
        return collection;
    }

    private static <T extends Map<Object, Object>> T with(T map, Object key, Object value) {
        map.put(key, value);
        return map;
    }

    /** Returns containers that only store an element and never call its methods. */
    static Stream<UnaryOperator<Object>> quiet() {
        return Stream.of(
                element -> element,
                element -> new Object[] {element, 1},
                element -> with(new ArrayList<>(), element),
                element -> with(new LinkedList<>(), element),
                element -> with(new ArrayDeque<>(), element),
                element -> with(new Vector<>(), element),
                element -> with(new CopyOnWriteArrayList<>(), element),
                element -> Arrays.asList(element, element),
                element -> List.of(element),
                element -> Stream.of(element, null).toList(),
                element -> Collections.singletonList(element),
                element -> Collections.nCopies(3, element),
                element -> Collections.checkedList(with(new ArrayList<>(), element), Object.class),
                element -> with(new LinkedBlockingQueue<>(), element),
                element -> with(new ArrayBlockingQueue<>(3), element),
                element -> Collections.singleton(element),
                element -> Collections.unmodifiableList(with(new ArrayList<>(), element)),
                element -> Collections.synchronizedList(with(new LinkedList<>(), element)),
                element -> with(new HashMap<>(), "key", element),
                element -> with(new LinkedHashMap<>(), "key", element),
                element -> with(new TreeMap<>(), "key", element),
                element -> with(new ConcurrentHashMap<>(), 1, element),
                element -> Collections.unmodifiableMap(with(new HashMap<>(), "key", element)),
                element -> Collections.unmodifiableSortedMap(with(new TreeMap<>(), "key", element)),
                element -> Collections.singletonMap("key", element),
                element -> Map.of("key", element),
                element -> new AtomicReference<>(element),
                element -> new Samples.Pair(element, 1));
    }

    /** Returns containers that hash, compare or otherwise call their elements. */
    static Stream<UnaryOperator<Object>> nosy() {
        return Stream.of(
                element -> with(new HashSet<>(), element),
                element -> with(new LinkedHashSet<>(), element),
                element -> with(new TreeSet<>(Collections.reverseOrder()), element),
                element -> with(new TreeSet<>(), element),
                element -> with(new PriorityQueue<>(), element),
                element -> with(new CopyOnWriteArraySet<>(), element),
                element -> Set.of(element),
                element -> with(new HashMap<>(), element, "value"),
                element -> with(new LinkedHashMap<>(), element, "value"),
                element -> with(new TreeMap<>(), element, "value"),
                element -> with(new ConcurrentHashMap<>(), element, "value"),
                element -> Collections.unmodifiableMap(with(new HashMap<>(), List.of(element), "value")),
                element -> Map.of(element, "value"));
    }

    @ParameterizedTest
    @MethodSource("quiet")
    void plainObjects_whereNobodyAsksThem_areMade(UnaryOperator<Object> place) throws Exception {
        for (String name : List.of("Plain", "Suit", "Names")) {
            made(place.apply(make(name)));
            made(make("Final", 7, place.apply(make(name)))); // inside Java serialization
        }
        made(place.apply(make("Final", 7, "held")));
        made(place.apply(make("Pair", make("Plain"), 1)));
    }

    @ParameterizedTest
    @MethodSource("nosy")
    void plainObjects_whereTheirCodeWouldRun_areRefused(UnaryOperator<Object> place) {
        refused(place.apply(make("Plain")));
        refused(make("Final", 7, place.apply(make("Plain"))));
        refused(place.apply(make("Final", 7, "held")));
    }

    @Test
    void constantsOfEnums_mayBeKeys() throws Exception {
        Object suit = make("Suit");
        made(with(new HashMap<>(), suit, "value"));
        made(make("Final", 7, with(new HashSet<>(), suit)));
        made(make("Final", 7, new Object[] {suit, with(new HashSet<>(), suit)}));
    }

    /** Returns a comparator of each kind: a plain object, an enum constant and a lambda. */
    private List<Comparator<Object>> comparators() throws ReflectiveOperationException {
        Method lambda = Class.forName(STRANGER + "Lambdas", true, loader).getDeclaredMethod("comparator");
        lambda.setAccessible(true);
        return Stream.of(make("Plain"), make("Order"), lambda.invoke(null))
                .map(each -> {
                    @SuppressWarnings("unchecked")
                    var comparator = (Comparator<Object>) each;
                    return comparator;
                })
                .toList();
    }

    @Test
    void comparators_areRefused() throws Exception {
        for (Comparator<Object> comparator : comparators()) {
            refused(with(new TreeSet<>(comparator), "element"));
            refused(with(new TreeMap<>(comparator), "key", "value"));
            refused(make("Final", 7, with(new TreeMap<>(Collections.reverseOrder(comparator)), "key", "value")));
            refused(make("Final", 7, with(with(new PriorityQueue<>(comparator), "a"), "b")));
            refused(make("Final", 7, with(new HashSet<>(), with(new TreeSet<>(comparator), "a"))));
        }
    }

    /** The object occurs first as a value, and then as a comparator or as part of one. */
    @Test
    void comparators_thatWereMetBefore_areRefused() throws Exception {
        for (Comparator<Object> comparator : comparators()) {
            Queue<Object> queue = with(with(new PriorityQueue<>(comparator), "a"), "b");
            refused(make("Final", 7, new Object[] {comparator, queue}));
            var ours = new Ours(comparator);
            refused(make("Final", 7, new Object[] {ours, with(with(new PriorityQueue<>(ours), "a"), "b")}));
        }
    }

    /** A trusted comparator that delegates to another comparator. */
    private record Ours(Comparator<Object> by) implements Comparator<Object>, Serializable {
        @Override
        public int compare(Object one, Object other) {
            return by.compare(one, other);
        }
    }

    @Test
    void classesThatReadThemselves_areRefused() {
        for (String name : List.of("Reading", "Resolving", "External", "Finalized", "Loud", "Card", "Decimals")) {
            for (Object value : List.of(make(name), make("Final", 7, make(name)), List.of(make(name)))) {
                assertThatThrownBy(() -> sent(value)).isInstanceOf(UnusableEntryException.class);
                assertThat(System.getProperty(TOLD)).as(name).isNull();
            }
        }
    }

    @Test
    void handlersOfProxies_areRefused() {
        var handler = (InvocationHandler) make("Handler");
        Object proxy = Proxy.newProxyInstance(before, new Class<?>[] {Comparable.class}, handler);
        refused(proxy);
        refused(List.of(proxy));
    }

    @Test
    void plainObject_thatStandsInASetToo_isRefused() {
        Object plain = make("Plain");
        Object[] both = {plain, with(new HashSet<>(), plain)};
        refused(make("Final", 7, both));
        refused(make("Final", 7, new Object[] {new Object[] {plain}, with(new HashMap<>(), both, 1)}));
    }

    @Test
    void allowedClass_mayBeAnything() throws Exception {
        System.setProperty(AllowList.PROPERTY, STRANGER + "Plain");
        try {
            var allowing = new EntryCodec();
            Object set = with(new HashSet<>(), make("Plain"));
            assertThat(Holder.decode(allowing, Holder.encode(allowing, set))).isInstanceOf(HashSet.class);
        } finally {
            System.clearProperty(AllowList.PROPERTY);
        }
    }
}
