package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.Serializable;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.gridspace.code.BlobStore;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.sandbox.runtime.fixture.Fixtures;
import org.gridspace.sandbox.runtime.fixture.Fixtures.Anything;
import org.gridspace.sandbox.runtime.fixture.Fixtures.Circle;
import org.gridspace.sandbox.runtime.fixture.Fixtures.Holder;
import org.gridspace.sandbox.runtime.fixture.Fixtures.Operator;
import org.gridspace.sandbox.runtime.fixture.Fixtures.Point;
import org.gridspace.sandbox.runtime.fixture.Fixtures.Square;
import org.gridspace.sandbox.runtime.fixture.Harbour;
import org.gridspace.sandbox.runtime.fixture.PoolProgram;
import org.gridspace.sandbox.runtime.fixture.Settings;
import org.gridspace.sandbox.runtime.fixture.WindowMaster;
import org.gridspace.task.GridCallable;
import org.gridspace.testkit.TransformingClassLoader;
import org.gridspace.travel.ResultHeader;
import org.gridspace.weaving.LambdaWeaver;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a task sees its program's classes, static fields and objects as they were at submission. */
class PackedTaskTest {
    private static final ClassLoader PROGRAM = PackedTaskTest.class.getClassLoader();
    private static final Map<String, GridCallable<Object>> TASKS = start();

    private final TaskPacker packer = new TaskPacker(true);

    @TempDir
    Path folder;

    private static Map<String, GridCallable<Object>> start() {
        System.setProperty("gridspace.test.here", "true");
        try {
            return Settings.tasks();
        } finally {
            System.clearProperty("gridspace.test.here");
        }
    }

    @BeforeAll
    static void change() {
        Settings.set(3);
    }

    private PackedTask pack(Object task) {
        return packer.pack(task, task.getClass(), Map.of(), BlobStore.NONE);
    }

    private static Object run(SimulatedSandbox sandbox, PackedTask task) throws Exception {
        byte[] result = sandbox.run(task.bytes());
        assertThat(ResultHeader.isPresentIn(result)).isTrue();
        byte[] graph = Arrays.copyOfRange(result, ResultHeader.BYTES, result.length);
        return ObjectGraph.read(graph, PROGRAM, ReadHooks.TRUSTING);
    }

    private Object elsewhere(Object task) throws Exception {
        PackedTask packed = pack(task);
        return run(SimulatedSandbox.of(packed, task.getClass().getClassLoader()), packed);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "primitives",
                "name",
                "names",
                "cache",
                "lock",
                "named",
                "day",
                "buffer",
                "operators",
                "limits",
                "table",
                "tree",
                "level",
                "choice",
                "holder",
                "bare",
                "nothing"
            })
    void task_seesWhatItsProgramSees(String name) throws Exception {
        GridCallable<Object> task = TASKS.get(name);
        assertThat(elsewhere(task)).isEqualTo(name.equals("buffer") ? "x" : task.call());
    }

    @Test
    void valuesThatChange_areThoseOfEachSubmission() throws Exception {
        GridCallable<Object> task = TASKS.get("cache");
        PackedTask before = pack(task);
        Object seen = task.call();
        Settings.set(5);
        PackedTask after = pack(task);
        var sandbox = SimulatedSandbox.of(before, PROGRAM);
        assertThat(after.code()).isEqualTo(before.code());
        assertThat(run(sandbox, after)).isEqualTo(task.call()).isNotEqualTo(seen);
        assertThat(run(sandbox, before)).isEqualTo(seen);
    }

    @Test
    void connection_isRefusedWhereItIsUsed() {
        assertThatThrownBy(() -> pack(Settings.connected()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the static field `CONNECTION` of " + Settings.class.getName());
    }

    @Test
    void companion_isReadWithoutWhatStandsBesideItsMethods() throws Exception {
        Harbour.COMPANION.setDepth(21);
        GridCallable<Object> task = () -> Harbour.COMPANION.twice();
        assertThat(elsewhere(task)).isEqualTo(42);
        GridCallable<Object> connected = () -> Harbour.COMPANION.getPort().isClosed();
        assertThatThrownBy(() -> pack(connected)).hasMessageContaining("`PORT`");
    }

    /** Programs use this pattern to initialize a large resource lazily. */
    @Test
    void objectMadeByATask_inAFieldThatWasNull_servesTheNext() throws Exception {
        Harbour.pilot = null;
        GridCallable<Object> task = () -> Harbour.pilot == null ? Harbour.pilot = "made" : "found " + Harbour.pilot;
        PackedTask before = pack(task);
        Harbour.pilot = "ours";
        PackedTask given = pack(task);
        var sandbox = SimulatedSandbox.of(before, PROGRAM);
        assertThat(run(sandbox, before)).isEqualTo("made");
        assertThat(run(sandbox, before)).isEqualTo("found made");
        assertThat(run(sandbox, given)).isEqualTo("found ours");
        assertThat(run(sandbox, before)).isEqualTo("made");
    }

    @Test
    void plainObjects_comeBackAsResults() throws Exception {
        for (GridCallable<Object> task : List.of(Settings.summarize(), Settings.grow())) {
            assertThat(Settings.describe(elsewhere(task))).isEqualTo(Settings.describe(task.call()));
        }
    }

    @Test
    void surroundingObject_travelsAsFarAsItIsUsed() throws Exception {
        var office = new Settings.Office();
        assertThat(elsewhere(office.lambda())).isEqualTo(8);
        assertThat(elsewhere(office.plain(3))).isEqualTo(10);
        assertThatThrownBy(() -> elsewhere(office.hopeless())).hasMessageContaining("field `own`");
    }

    static List<Arguments> tasks() {
        return List.of(
                Arguments.of(Fixtures.lambda(21), "42"),
                Arguments.of(Fixtures.lambdaInLambda(1), "7"),
                Arguments.of(Fixtures.reference(), "42"),
                Arguments.of(new Fixtures.Bridged(), "bridged"),
                Arguments.of(new Fixtures.Outer(), "outer,outer0"),
                Arguments.of(Fixtures.patterns(new Circle(3)), "a circleCircle[radius=3]"),
                Arguments.of(Fixtures.patterns(new Square(3)), "a square3"),
                Arguments.of(Fixtures.capturing(new Point(1, new Square(2))), "Point[x=1, shape=Square[side=2]]"),
                Arguments.of(Fixtures.capturing(new Operator[] {Operator.NEXT}[0]), "NEXT"),
                Arguments.of(Fixtures.capturing(List.of(new Circle(1))), "[Circle[radius=1]]"),
                Arguments.of(Fixtures.capturing(Circle.class), "class " + Circle.class.getName()),
                Arguments.of((GridCallable<Integer>) () -> new TreeMap<>(Map.of(1, 2)).lastKey(), "1"),
                Arguments.of(WindowMaster.lambda(1), "8"),
                Arguments.of(WindowMaster.nested(1), "14"),
                Arguments.of(WindowMaster.anonymous(1), "16"),
                Arguments.of(WindowMaster.MadeHome.lambda(3), "3"),
                Arguments.of(WindowMaster.Face.lambda(), "2"),
                Arguments.of(WindowMaster.SerializableHome.lambda(), "5"),
                Arguments.of(new WindowMaster.Single(), "9"));
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void task_ofAnyShape_runs(GridCallable<?> task, String expected) throws Exception {
        assertThat(String.valueOf(elsewhere(task))).isEqualTo(expected);
    }

    @Test
    void proxy_inTask_keepsItsInterfacesAndHandler() throws Exception {
        Object proxy = Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Anything.class, Serializable.class}, new Seven());

        assertThat(elsewhere(new Holder(proxy))).isEqualTo(7);
    }

    private static final class Seven implements InvocationHandler, Serializable {
        @Override
        public Object invoke(Object proxy, Method method, Object[] arguments) {
            return 7;
        }
    }

    @Test
    void resources_areFoundByTheirName() throws Exception {
        Map<String, byte[]> resources = Map.of("data/text.txt", "hello".getBytes(StandardCharsets.UTF_8));
        PackedTask packed = packer.pack(new Fixtures.Resourceful(), Fixtures.class, resources, BlobStore.NONE);

        assertThat(run(SimulatedSandbox.of(packed, PROGRAM), packed)).isEqualTo("hello");
    }

    @Test
    @SuppressWarnings("unchecked")
    void plainLambdas_wovenOrNot_runElsewhere() throws Exception {
        var tasks = new ArrayList<>(PoolProgram.tasks());
        tasks.addAll((List<Callable<Object>>) new TransformingClassLoader(PoolProgram.class, LambdaWeaver::weave)
                .load()
                .getMethod("tasks")
                .invoke(null));
        for (Callable<Object> task : tasks) {
            assertThat(elsewhere(task)).isEqualTo(task.call());
        }
    }

    @Test
    void missingClass_thatIsNeverUsed_doesNoHarm() throws Exception {
        Path classes = compile(Map.of("acme/Job.java", """
                        package acme;
                        public class Job implements org.gridspace.task.GridCallable<String> {
                          public String call() { return System.nanoTime() == 0 ? new Gone().toString() : "done"; }
                        }
                        """, "acme/Gone.java", "package acme; public class Gone {}"));
        Files.delete(classes.resolve("acme/Gone.class"));
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            Object job = loader.loadClass("acme.Job").getConstructor().newInstance();

            assertThat(elsewhere(job)).isEqualTo("done");
        }
    }

    @Test
    void hugeEnum_hasItsChangedState() throws Exception {
        String constants = IntStream.range(0, 2000)
                .mapToObj(i -> "C" + i + "(\"code " + i + "\", " + i + ")")
                .collect(Collectors.joining(",\n"));
        Path classes =
                compile(Map.of("acme/Code.java", "package acme; enum Code { " + constants + """
                ;
                  static String unit = "";
                  final String text;
                  int number;
                  Code(String text, int number) { this.text = text; this.number = number; }
                }
                """, "acme/Job.java", """
                package acme;
                public class Job implements org.gridspace.task.GridCallable<String> {
                  public Job() { Code.unit = " kg"; Code.C7.number = 70; }
                  public String call() { return Code.valueOf("C1999").text + ", " + Code.C7.number + Code.unit; }
                }
                """));
        try (var loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
            Object job = loader.loadClass("acme.Job").getConstructor().newInstance();

            assertThat(elsewhere(job)).isEqualTo("code 1999, 70 kg");
        }
    }

    private Path compile(Map<String, String> sources) throws Exception {
        Path source = Files.createDirectories(folder.resolve("source"));
        Path classes = Files.createDirectories(folder.resolve("classes"));
        var arguments = new java.util.ArrayList<>(List.of(
                "--release",
                "17",
                "-d",
                classes.toString(),
                "-cp",
                Path.of(GridCallable.class
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .toURI())
                                .toString()
                        + File.pathSeparator));
        for (Map.Entry<String, String> file : sources.entrySet()) {
            Path path = source.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            arguments.add(Files.writeString(path, file.getValue()).toString());
        }
        int exit = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertThat(exit).isZero();
        return classes;
    }

    @Test
    void laterTasksWithoutObjects_haveTheirOwnValuesAndCurrentStaticFields() throws Exception {
        SimulatedSandbox sandbox = null;
        for (int i = 0; i < 3; i++) {
            Harbour.pilot = "pilot " + i;
            int number = i;
            PackedTask packed = pack((GridCallable<String>) () -> Harbour.pilot + ", task " + number);
            sandbox = sandbox == null ? SimulatedSandbox.of(packed, PROGRAM) : sandbox;

            assertThat(run(sandbox, packed)).isEqualTo("pilot " + i + ", task " + i);
        }
    }
}
