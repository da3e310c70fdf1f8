package org.gridspace.weaving;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.ObjectStreamClass;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.task.heap.Hollow;
import org.gridspace.task.heap.Woven;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Tests which code the weaver rewrites, rejects, warns about or leaves unchanged. */
class WeavingRulesTest {
    private static final String SHARED = "class Cell extends SharedObject { int n; static int all; }\n";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ReentrantLock|GridReadWriteLock",
                "ReadWriteLock|GridReadWriteLock",
                "AtomicInteger|GridAtomicLong",
                "Map<String, AtomicLong[]>|GridAtomicLong",
                "Semaphore|GridSemaphore",
                "CountDownLatch|GridCountDownLatch",
                "CyclicBarrier|GridCyclicBarrier",
                "ArrayBlockingQueue<String>|GridQueue",
                "ConcurrentHashMap<String, String>|GridMap",
                "List<ConcurrentLinkedQueue<String>>|GridQueue",
                "Vector<String>|plain collection",
                "ExecutorService|transient",
                "Thread|getId()",
                "ThreadLocal<String>|transient",
                "java.io.FileInputStream|transient",
                "java.net.DatagramSocket|transient",
                "java.awt.image.BufferedImage[]|transient",
                "Plain|in Plain.lock",
                "Heir|in Plain.lock"
            })
    void weave_fieldWhoseCopyExcludesNobody_refusesNamingFieldAndRemedy(String type, String remedy) {
        var program = WovenProgram.of(
                "class Plain { Lock lock; } class Heir extends Plain {} class Bad extends SharedObject { " + type
                        + " it; }");
        assertThat(program.refusals).singleElement().asString().contains("field Bad.it", remedy);
        assertThat(program.woven.get("Bad").isChanged()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Lock", "ReadWriteLock", "BlockingQueue<String>", "ConcurrentMap<String, String>"})
    void weave_fieldThatIsGivenWhatMayBeTheGrids_isAccepted(String type) {
        var program = WovenProgram.of(
                "class Good extends SharedObject { final " + type + " it; Good(" + type + " its) { it = its; } }");
        assertThat(program.refusals).isEmpty();
        assertThat(program.warnings).isEmpty();
    }

    @Test
    void weave_fieldThatIsGivenALockOrMakesOne_isRefused() {
        var program = WovenProgram.of(
                "class Bad extends SharedObject { Lock it; Bad(Lock its) { it = its; } Bad() { it = new ReentrantLock(); } }");
        assertThat(program.refusals).singleElement().asString().contains("field Bad.it", "GridReadWriteLock");
    }

    @Test
    void weave_fieldOfTypeVariable_refusesWhatItsBoundIs() {
        var program = WovenProgram.of("class Bad<T extends Lock> extends SharedObject { T it; }");
        assertThat(program.refusals).singleElement().asString().contains("field Bad.it", "GridReadWriteLock");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Op",
                "Late",
                "org.gridspace.task.sync.GridSemaphore",
                "Map<String, Op>",
                "Supplier<Lock>",
                "Function<Thread, String>",
                "Class<? extends Thread>",
                "Comparator<? super Future<String>>",
                "Own",
                "Object",
                "Void",
                "List<java.nio.file.Path>",
                "java.util.logging.Logger",
                "OptionalInt",
                "StringBuffer"
            })
    void weave_fieldThatHoldsNoSuchThing_isAccepted(String type) {
        var program = WovenProgram.of(
                "enum Op { A; final AtomicInteger uses = new AtomicInteger(); synchronized void f() {} }"
                        + " class Own implements java.io.Serializable { Lock lock; private void writeObject(java.io.ObjectOutputStream to) {} }"
                        + " class Before { Lock lock; } class Late extends Before implements java.io.Serializable {}"
                        + " class Good extends SharedObject { " + type + " it; }");
        assertThat(program.refusals).isEmpty();
        assertThat(program.warnings).isEmpty();
    }

    @Test
    void weave_transientLock_isAccepted() {
        var program = WovenProgram.of("class Good extends SharedObject { transient Lock it; transient int n; }");
        assertThat(program.refusals).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Object f() throws Exception { return Cell.class.getDeclaredField(\"n\"); }|getDeclaredField",
                "Object f(Cell c) { return c.getClass().getFields(); }|getFields",
                "Object f() throws Exception { return java.lang.invoke.MethodHandles.lookup().findVarHandle(Cell.class, \"n\", int.class); }|findVarHandle",
                "Object f() { return AtomicIntegerFieldUpdater.newUpdater(Cell.class, \"n\"); }|newUpdater",
                "Runnable f(Cell c) { return c::notifyAll; }|notifyAll",
                "Consumer<Cell> f() { return Cell::notify; }|notify"
            })
    void weave_wayPastTheWeaver_refusesNamingMethodAndLine(String method, String named) {
        var program = WovenProgram.of(SHARED + "class Bad { " + method + " }");
        assertThat(program.refusals).singleElement().asString().contains("method Bad.f, line 8", named);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "class Bad extends SharedObject { final List<String> it = new ArrayList<>(); void f() { synchronized (it) { it.clear(); } } }",
                "class Bad extends SharedObject { int[] it = {}; void f() { synchronized (this.it) { hashCode(); } } }",
                "class Bad extends SharedObject { int[][] it = {}; void f() { synchronized (it[1]) { hashCode(); } } }",
                "class Bad extends SharedObject { List<String> it; void f() { List<String> l = it; l.clear(); synchronized (l) { hashCode(); } } }",
                "class Bad extends SharedObject { Map<String, List<String>> it; void f() { synchronized (it.get(\"a\")) { hashCode(); } } }",
                "class P {} class Bad extends SharedObject { P[] it; void f() { for (P each : it) { synchronized (each) { hashCode(); } } } }"
            })
    void weave_monitorOfWhatBelongsToAField_refusesNamingFieldAndRemedy(String source) {
        var program = WovenProgram.of(source);
        assertThat(program.refusals)
                .singleElement()
                .asString()
                .contains("method Bad.f", "field Bad.it", "new Object()");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Object[] it; void f() { synchronized (it[1]) { hashCode(); } }",
                "Map<String, Good> it; void f() { synchronized (it.get(\"a\")) { hashCode(); } }",
                "List<Runnable> it; void f() { for (Runnable each : it) { synchronized (each) { hashCode(); } } }",
                "List<String> it; void f() { var copy = new ArrayList<>(it); synchronized (copy) { hashCode(); } }"
            })
    void weave_monitorOfWhatMayBeSharedOrIsTheThreadsOwn_isAccepted(String body) {
        var program = WovenProgram.of("class Good extends SharedObject { " + body + " }");
        assertThat(program.refusals).isEmpty();
        assertThat(program.warnings).isEmpty();
    }

    /** Lombok generates this pattern for its {@code Synchronized} annotation. */
    @Test
    void weave_emptyArrayAsALock_becomesASharedObject() throws Exception {
        var program = WovenProgram.of(
                "class Main extends SharedObject { private final Object lock = new Object[0]; Object[] none = new Object[0];"
                        + " static Object run() { var its = new Main(); synchronized (its.lock) { return its.lock.getClass().getSimpleName() + its.none.length; } } }");
        assertThat(program.run()).isEqualTo("BareObject0");
    }

    @Test
    void weave_cloneOfSharedObject_refuses() {
        var program = WovenProgram.of(
                "class Bad extends SharedObject implements Cloneable { public Object clone() throws CloneNotSupportedException { return super.clone(); } }");
        assertThat(program.refusals).singleElement().asString().contains("method Bad.clone", "constructor");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "class A extends SharedObject { static synchronized void f() {} }|method A.f is static and synchronized",
                "class A { void f() { synchronized (Cell.class) { hashCode(); } } }|synchronizes on the class Cell",
                "class A extends SharedObject { Set<Cell> it = Collections.synchronizedSet(new HashSet<>()); }|plain collection",
                "class P { synchronized void f() {} } class A extends SharedObject { List<P> it; }|Make it extend SharedObject",
                "class P { int n; class A extends SharedObject { void f() { n++; } } }|enclosing instance"
            })
    void weave_whatCanLoseAnUpdate_refuses(String source, String refusal) {
        var program = WovenProgram.of(SHARED + source);
        assertThat(program.refusals).singleElement().asString().contains(refusal);
        assertThat(program.warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class A { void f() { Cell.all++; } }",
                "class A extends SharedObject { transient Set<Cell> it = Collections.synchronizedSet(new HashSet<>()); }",
                "class A extends SharedObject { transient ConcurrentHashMap<String, String> it; }"
            })
    void weave_fieldThatBelongsToOneProcess_isAccepted(String source) {
        var program = WovenProgram.of(SHARED + source);
        assertThat(program.refusals).isEmpty();
        assertThat(program.warnings).isEmpty();
    }

    @Test
    void weave_referenceToIdentityHashCode_warns() {
        var program = WovenProgram.of(
                SHARED + "class A { ToIntFunction<Cell> f(Cell c) { c.n = 1; return System::identityHashCode; } }");
        assertThat(program.warnings).singleElement().asString().contains("refers to the method identityHashCode");
        assertThat(program.refusals).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "return g.a[i * 2 + 1];|peek",
                "return g.a.length;|peek",
                "return g.b[i][-i];|peek",
                "return g.s[i] == null ? 1 : 0;|peek",
                "return g.a[i]++;|get",
                "return g.a[i] = 2;|get",
                "int[] a = g.a; return a[i];|get",
                "return g.a[g.hashCode()];|get",
                "return g.b[i].hashCode();|get",
                "return g.l[i].size();|get",
                "return g.m.size();|peek",
                "return g.m.containsKey(String.valueOf(i + 1)) ? 1 : 0;|peek",
                "return g.m.get(\"a\" + i) == null ? 1 : 0;|peek",
                "Integer n = g.n.getOrDefault(i, 0); return n;|peek",
                "return g.m.get(\"a\").size();|get",
                "Object o = g.m.get(\"a\"); return o.hashCode();|get",
                "return g.n.remove(i);|get",
                "Map<?, ?> all = g.n; return all.size();|get"
            })
    void weave_valueOfSharedField_isLentUnlessOnlyAnElementIsRead(String code, String reader) {
        var program = WovenProgram.of(
                "class Grid extends SharedObject { int[] a; int[][] b; String[] s; List<String>[] l; Map<String, List<String>> m; Map<Integer, Integer> n; }"
                        + " class User { int f(Grid g, int i) { " + code + " } }");
        var calls = new ClassNode();
        new ClassReader(program.woven.get("User").classFile()).accept(calls, 0);
        assertThat(calls.methods)
                .flatExtracting(method -> List.of(method.instructions.toArray()))
                .filteredOn(MethodInsnNode.class::isInstance)
                .extracting(call -> ((MethodInsnNode) call).name)
                .filteredOn(name -> name.startsWith("gridspace$"))
                .singleElement()
                .asString()
                .startsWith("gridspace$" + reader + "$");
    }

    @Test
    void weave_innerClass_doesNotShareAnUnusedObjectAroundIt() throws Exception {
        var program = WovenProgram.of("""
                class Main {
                    Lock lock; int m;
                    class Alone extends SharedObject { int n; int get() { return n; } }
                    static Object run() { return fields(new Main().new Alone()); }
                    static String fields(Object woven) { return ((org.gridspace.task.heap.Woven) woven).sharedFields(); }
                }
                """);
        assertThat(program.refusals).isEmpty();
        assertThat((String) program.run()).isEqualTo("Main$Alone.n I");
    }

    @Test
    void weave_numberOfAThread_isItsOwnAmongAllProcesses() throws Exception {
        String code = "static Object run() { new Cell().n++; return Thread.currentThread().getId() - %s; }";
        String own = code.formatted("Native.id()");
        String measured = code.formatted(
                "Native.id() + 0 * java.lang.management.ManagementFactory.getThreadMXBean().getThreadCount()");
        String unwoven = "class Native { static long id() { return Thread.currentThread().getId(); } }";
        Object difference =
                WovenProgram.of(SHARED + "class Main { " + own + " }" + unwoven).run();
        assertThat((long) difference).isPositive();
        assertThat(WovenProgram.of(SHARED + "class Main { " + measured + " }" + unwoven)
                        .run())
                .isEqualTo(0L);
    }

    @Test
    void weave_wovenClass_staysAsItIs() {
        var program = WovenProgram.of(
                SHARED
                        + "class Empty extends SharedObject {} class Lesser extends Empty {} class User { int f(Cell c) { synchronized (c) { c.notifyAll(); return c.n++; } } }");
        var again = new SharedMemoryWeaver(program.lookup());
        program.woven.forEach((name, first) -> {
            assertThat(first.isChanged()).as(name).isTrue();
            assertThat(again.weave(first.classFile()).classFile()).as(name).isSameAs(first.classFile());
            assertThat(again.weave(program.plain.get(name)).classFile())
                    .as(name)
                    .isEqualTo(first.classFile());
        });
    }

    @Test
    void weave_classWithoutSharedObjects_staysAsItIs() {
        var program = WovenProgram.of(
                SHARED
                        + "class Plain { int n; final List<String> l = new ArrayList<>(); synchronized int f() { return n++; } }");
        assertThat(program.woven.get("Plain").classFile()).isSameAs(program.plain.get("Plain"));
    }

    @Test
    void weave_classForUnknownJava_refusesWithItsVersion() {
        var program = WovenProgram.of(SHARED);
        byte[] newer = program.plain.get("Cell").clone();
        newer[7] = 120;
        assertThat(new SharedMemoryWeaver(program.lookup()).weave(newer).refusals())
                .singleElement()
                .asString()
                .contains("class Cell", "120", "--release 25");
    }

    @Test
    void weave_sharedClass_givesFieldsByNumberAndKeepsItsSerialVersion() throws Exception {
        var program = WovenProgram.of("""
                class Base extends SharedObject { int n; static int s; transient int t; final String name; protected Base(String name) { this.name = name; } }
                class Its extends Base implements java.io.Serializable, Comparable<Its> {
                    private double d; static final long X = System.nanoTime();
                    Its() { super("a"); }
                    protected synchronized final void f(int[] a, String b) {}
                    public int compareTo(Its other) { return 0; }
                }
                """);
        Class<?> its = program.load().loadClass("Its");
        var constructor = its.getConstructor(Hollow.class);
        constructor.setAccessible(true);
        var hollow = (Woven) constructor.newInstance((Object) null);
        assertThat(hollow.sharedFields()).isEqualTo("Base.n I\nBase.name Ljava/lang/String;\nIts.d D");
        hollow.sharedField(0, 5);
        hollow.sharedField(1, "b");
        hollow.sharedField(2, 2.5);
        assertThat(Stream.of(0, 1, 2).map(hollow::sharedField)).containsExactly(5, "b", 2.5);
        program.woven.replaceAll(
                (name, result) -> new SharedMemoryWeaver.Result(program.plain.get(name), false, List.of(), List.of()));
        assertThat(ObjectStreamClass.lookup(its).getSerialVersionUID())
                .isEqualTo(ObjectStreamClass.lookup(program.load().loadClass("Its"))
                        .getSerialVersionUID());
    }

    @Test
    void weave_libraryOfAProgramWithoutGridspace_staysAsItIs() throws Exception {
        var weaver = new SharedMemoryWeaver(name -> null);
        for (byte[] each : library().values()) {
            assertThat(weaver.weave(each).classFile()).isSameAs(each);
        }
    }

    /** A library must be woven too, because it may synchronize on shared objects. */
    @Test
    void weave_libraryOfAProgramWithSharedObjects_stillVerifies() throws Exception {
        Map<String, byte[]> library = library();
        var weaver = new SharedMemoryWeaver(ClassLookup.of(getClass().getClassLoader()));
        var woven = new TreeMap<String, byte[]>();
        library.forEach((name, classFile) -> {
            SharedMemoryWeaver.Result result = weaver.weave(classFile);
            assertThat(result.refusals()).isEmpty();
            if (result.isChanged()) {
                woven.put(name, result.classFile());
            }
        });
        assertThat(woven).hasSizeGreaterThan(20);
        var loader = new ClassLoader(getClass().getClassLoader()) {
            @Override
            protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
                synchronized (getClassLoadingLock(name)) {
                    Class<?> loaded = findLoadedClass(name);
                    byte[] its = woven.getOrDefault(name, library.get(name));
                    if (loaded != null || its == null) {
                        return loaded != null ? loaded : super.loadClass(name, resolve);
                    }
                    return defineClass(name, its, 0, its.length);
                }
            }
        };
        for (String each : woven.keySet()) {
            assertThat(Class.forName(each, false, loader).getDeclaredMethods()).isNotEmpty(); // triggers verification
        }
    }

    /** Returns Jini's class files by name. */
    private static Map<String, byte[]> library() throws IOException, URISyntaxException {
        Path place = Path.of(
                Entry.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (Files.isDirectory(place)) {
            return classesIn(place);
        }
        try (FileSystem files = FileSystems.newFileSystem(place)) {
            return classesIn(files.getPath("/"));
        }
    }

    private static Map<String, byte[]> classesIn(Path root) throws IOException {
        var classes = new TreeMap<String, byte[]>();
        try (Stream<Path> all = Files.walk(root)) {
            for (Path each :
                    all.filter(path -> path.toString().endsWith(".class")).toList()) {
                byte[] classFile = Files.readAllBytes(each);
                classes.put(new ClassReader(classFile).getClassName().replace('/', '.'), classFile);
            }
        }
        return classes;
    }
}
