package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.gridspace.code.BlobStore;
import org.gridspace.code.ClassShippingRules;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.ReadHooks;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.graph.ValueComparison;
import org.gridspace.travel.ResultHeader;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;
import org.gridspace.travel.value.MutationDetector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that constants keep their identity, and that copies equal their originals, on the way to a task and back. The
 * program and its library are in {@code resources/copies}. Each side loads them anew, so enum constants have different
 * hash codes, as in different processes.
 */
class CopyFidelityTest {
    private static final String LIBRARY = "org.acme.kit.Library";

    @TempDir
    static Path folder;

    private final List<String> warnings = new ArrayList<>();
    private URLClassLoader loader;
    private Class<?> program;

    @BeforeAll
    static void compile() throws IOException {
        Path library = compile("Library", "11", "");
        try (OutputStream file = Files.newOutputStream(folder.resolve("kit.jar"));
                var jar = new JarOutputStream(file);
                Stream<Path> classes = Files.list(library.resolve("org/acme/kit"))) {
            jar.putNextEntry(new JarEntry("META-INF/LICENSE"));
            for (Path each : classes.filter(path -> !path.endsWith("Library$Absent.class"))
                    .toList()) {
                jar.putNextEntry(new JarEntry("org/acme/kit/" + each.getFileName()));
                Files.copy(each, jar);
            }
        }
        compile("Program", "17", library.toString());
    }

    private static Path compile(String name, String release, String classPath) throws IOException {
        Path source = folder.resolve(name + ".java");
        try (InputStream in = CopyFidelityTest.class.getResourceAsStream("/copies/" + name + ".java.txt")) {
            Files.copy(Objects.requireNonNull(in), source);
        }
        String to = folder.resolve(name).toString();
        String[] arguments = {"-proc:none", "--release", release, "-cp", classPath, "-d", to, source.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();
        return Path.of(to);
    }

    @BeforeEach
    void load() throws Exception {
        URL[] places = {
            folder.resolve("Program").toUri().toURL(),
            folder.resolve("kit.jar").toUri().toURL()
        };
        loader = new URLClassLoader(places, ClassLoader.getPlatformClassLoader());
        program = loader.loadClass("com.example.copies.Program");
    }

    @AfterEach
    void close() throws IOException {
        loader.close();
    }

    private Object call(String method, String name) throws ReflectiveOperationException {
        return program.getMethod(method, String.class).invoke(null, name);
    }

    /** Runs a task twice in one sandbox, and returns the second result. */
    @SuppressWarnings("try") // the route only has to be open
    private Object run(Object task, boolean isTrusted) throws Exception {
        try (var route = DifferenceWarnings.sendTo(warnings::add)) {
            var files = Map.of(MutationDetector.ALLOWED_FILE, new byte[0]); // the tasks count in static fields
            PackedTask packed = new TaskPacker(true).pack(task, program, files, BlobStore.NONE);
            SimulatedSandbox sandbox = SimulatedSandbox.of(packed, loader, isTrusted);
            sandbox.run(packed.bytes());
            byte[] result = sandbox.run(packed.bytes());
            byte[] graph = Arrays.copyOfRange(result, ResultHeader.BYTES, result.length);
            var hooks = new DeserializationHookPolicy(
                    type -> ClassShippingRules.isProgram(type, program), ClassPatterns.NONE);
            var allowed = new ResultAllowList(hooks, Set.of(LIBRARY), loader);
            return Objects.requireNonNull(
                    isTrusted
                            ? ObjectGraph.read(graph, loader, ReadHooks.TRUSTING)
                            : ObjectGraph.readUntrusted(new ByteArrayInputStream(graph), graph.length, allowed));
        }
    }

    static List<String> immutableConstants() {
        return List.of(
                "interface constant",
                "lazy singleton",
                "nested holder",
                "serializable constant",
                "marker",
                "lambda",
                "JDK value",
                "own interface constant",
                "own object",
                "own marker",
                "own array",
                "own constant of a library class",
                "own list");
    }

    static Stream<String> constants() {
        return Stream.concat(
                immutableConstants().stream(),
                Stream.of("executor", "mutable singleton", "absent dependency", "common pool"));
    }

    @ParameterizedTest
    @MethodSource("constants")
    void constant_returnedOrCaptured_isTheReceiversOwn(String name) throws Exception {
        assertThat(run(call("returning", name), true)).isSameAs(call("constant", name));
        assertThat(run(call("comparing", name), true)).isEqualTo(true);
        assertThat(warnings).isEmpty();
    }

    /** A library's plain {@code Object} is recognized only if the task's code or an object of the library refers to it. */
    static Stream<String> constantsOfKnownOrigin() {
        return constants().filter(name -> !name.equals("marker"));
    }

    @ParameterizedTest
    @MethodSource("constantsOfKnownOrigin")
    void constant_thatATaskOnlyPassesOn_isTheProgramsOwn(String name) throws Exception {
        Object echoing = program.getMethod("echoing", Object.class).invoke(null, call("constant", name));

        assertThat(run(echoing, true)).isSameAs(call("constant", name));
    }

    @ParameterizedTest
    @MethodSource("immutableConstants")
    void immutableConstant_fromAnUntrustedWorker_isTheProgramsOwn(String name) throws Exception {
        assertThat(run(call("returning", name), false)).isSameAs(call("constant", name));
    }

    @Test
    void mutableSingleton_fromAnUntrustedWorker_isACopyWithAWarning() throws Exception {
        Object own = call("constant", "mutable singleton");

        assertThat(run(call("returning", "mutable singleton"), false))
                .hasSameClassAs(own)
                .isNotSameAs(own);
        assertThat(warnings).singleElement().asString().contains("Registry.instance", "untrusted");
    }

    @Test
    void commonPool_fromAnUntrustedWorker_isRefused() {
        assertThatThrownBy(() -> run(call("returning", "common pool"), false))
                .isInstanceOf(RefusedClassException.class);
    }

    @ParameterizedTest
    @CsvSource({
        "configured singleton, set by the program",
        "changed constant, [needle]",
        "captured part, 1",
        "captured record, 0.5",
        "returned record, Rate[value=0.5]",
        "absent dependency, #$true"
    })
    void task_onATrustedWorker_givesTheResultOfAThread(String name, String expected) throws Exception {
        assertThat(run(call("task", name), true)).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource({"count, 3", "checksum, 4", "transient, 5"})
    void constant_changedBetweenTasksInAFieldThatResemblesACache_hasItsNewState(String field, int expected)
            throws Exception {
        var packer = new TaskPacker(true);
        PackedTask first = packer.pack(call("afterChanging", "none"), program, Map.of(), BlobStore.NONE);
        SimulatedSandbox sandbox = SimulatedSandbox.of(first, loader, true);
        assertThat(sandbox.call(first.bytes())).isEqualTo(0);

        PackedTask second = packer.pack(call("afterChanging", field), program, Map.of(), BlobStore.NONE);

        assertThat(sandbox.call(second.bytes())).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void result_thatItsMethodKeepsInAStaticField_isNotComputedAgainByTheProgram(boolean isTrusted) throws Exception {
        assertThat(run(call("solving", ""), isTrusted)).hasToString("Solution[cost=7]");

        assertThat(loader.loadClass(program.getName() + "$Solver")
                        .getField("runs")
                        .getInt(null))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"part after its constant, 0", "part before its constant, 1"})
    void partOfAConstant_returnedWithIt_staysItsPart(String name, int place) throws Exception {
        var both = (Object[]) run(call("task", name), true);

        assertThat(((List<?>) both[place]).get(1)).isSameAs(both[1 - place]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"transient", "any name", "boxed", "minus one", "flag", "final", "method", "record", "identifier"
            })
    void keyThatStoresItsHashCode_capturedOrReturned_isFound(String name) throws Exception {
        assertThat(run(call("findingKey", name), true)).isEqualTo(true);
        for (boolean isTrusted : List.of(true, false)) {
            var keys = (Set<?>) run(call("returningKeys", name), isTrusted);
            assertThat(keys.contains(call("key", name))).isTrue();
        }
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"counted, Program$Counted", "node, Library$Leaf"})
    void hashCodeThatCannotBeComputedAgain_causesAWarning(String name, String type) throws Exception {
        run(call("findingKey", name), true);

        assertThat(warnings).anyMatch(warning -> warning.contains(type) && warning.contains("hash code"));
    }

    static Stream<Arguments> valuesThatALenderMayReturn() {
        return Stream.of(
                        immutableConstants().stream().map(name -> Arguments.of("returning", name)),
                        Stream.of(
                                        "transient",
                                        "any name",
                                        "boxed",
                                        "minus one",
                                        "flag",
                                        "final",
                                        "method",
                                        "record",
                                        "identifier")
                                .map(name -> Arguments.of("returningKeys", name)),
                        Stream.of(
                                Arguments.of("returning", "mutable singleton"),
                                Arguments.of("task", "defensive copy"),
                                Arguments.of("solving", "")))
                .flatMap(each -> each);
    }

    @ParameterizedTest
    @MethodSource("valuesThatALenderMayReturn")
    void results_ofHonestWorkersOfDifferentOwners_agree(String method, String name) throws Exception {
        Object untrusted = run(call(method, name), false);

        assertThat(ValueComparison.confirms(run(call(method, name), true), untrusted))
                .isTrue();
        assertThat(ValueComparison.areSame(run(call(method, name), false), untrusted))
                .isTrue();
    }

    @Test
    void record_fromAnUntrustedWorker_passesItsConstructorAndIsRefusedIfThatChangesIt() throws Exception {
        assertThat(run(call("task", "defensive copy"), false)).hasToString("Names[all=[a, b]]");
        assertThat(warnings).isEmpty();

        assertThatThrownBy(() -> run(call("task", "returned record"), false))
                .isInstanceOf(RefusedClassException.class)
                .hasMessageContainingAll("Rate", "`value`", "trustedWorkersOnly");
    }
}
