package org.gridspace.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.parity.Pool;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.gridspace.code.BlobStore;
import org.gridspace.code.ClassShippingRules;
import org.gridspace.code.PackedTask;
import org.gridspace.code.TaskPacker;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.RefusedClassException;
import org.gridspace.graph.WriteHooks;
import org.gridspace.travel.allow.ClassPatterns;
import org.gridspace.travel.allow.DeserializationHookPolicy;
import org.gridspace.travel.allow.ResultAllowList;
import org.gridspace.travel.allow.TaskCodeClasses;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Tests, in this process, that the object of each library arrives from an untrusted worker: it is written as such a worker writes it, and read as a master reads it. {@link UntrustedWorkerIT} repeats this on a grid for some libraries.
 */
class UntrustedLibrariesIT {
    private static final Pattern SUGGESTION = Pattern.compile("acceptResults\\(\"(.+)\"\\)");

    private record Returned(Callable<?> task, Function<Object, String> description) {}

    @Test
    void libraries_atLeastNinety_needNoOption() throws IOException {
        int count = 0;
        for (Library library : Library.all()) {
            count += library.acceptResults().isEmpty() ? 1 : 0;
        }
        assertThat(count).isGreaterThanOrEqualTo(90);
    }

    @TestFactory
    Stream<DynamicTest> object_ofEachLibrary_arrivesWithTheListedOption() throws IOException {
        List<String> wanted = List.of(System.getProperty("libraries").split(","));
        return Library.all().stream()
                .filter(each ->
                        wanted.contains("all") || wanted.contains("sample") || wanted.contains(each.shortName()))
                .map(each -> DynamicTest.dynamicTest(each.name(), () -> check(each)));
    }

    private static void check(Library library) throws Exception {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        List<Returned> found = new ArrayList<>();
        Pool.RETURNED_ONLY.set((task, description) -> found.add(new Returned(task, description)));
        try (URLClassLoader loader = Program.of(library).loader()) {
            Thread.currentThread().setContextClassLoader(loader);
            loader.loadClass(library.mainClass())
                    .getMethod("main", String[].class)
                    .invoke(null, (Object) new String[0]);
            followSuggestions(library, found.get(0));
        } finally {
            Pool.RETURNED_ONLY.remove();
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** Adds the pattern that each refusal suggests, as a user would, until the object arrives. */
    private static void followSuggestions(Library library, Returned returned) throws Exception {
        Callable<?> task = returned.task();
        PackedTask packed = new TaskPacker(true).pack(task, task.getClass(), Map.of(), BlobStore.NONE);
        List<String> accepted = new ArrayList<>();
        List<String> refusals = new ArrayList<>();
        while (true) {
            Object original = task.call();
            assertThat(original)
                    .isNotInstanceOfAny(
                            String.class, Boolean.class, Integer.class, Long.class, Double.class, byte[].class);
            try {
                Object read = send(original, packed, task.getClass(), ClassPatterns.of(accepted));
                assertThat(read).hasSameClassAs(original);
                assertThat(returned.description().apply(read))
                        .isEqualTo(returned.description().apply(original));
                assertThat(accepted)
                        .as("the line of %s in accept-results.txt, after %s", library.shortName(), refusals)
                        .isEqualTo(library.acceptResults());
                return;
            } catch (RefusedClassException e) {
                Matcher suggestion = SUGGESTION.matcher(e.getMessage());
                assertThat(suggestion.find()).isTrue();
                assertThat(accepted).as(e.getMessage()).doesNotContain(suggestion.group(1));
                accepted.add(suggestion.group(1));
                refusals.add(e.problem());
            }
        }
    }

    private static Object send(Object value, PackedTask packed, Class<?> program, ClassPatterns accepted)
            throws IOException, ClassNotFoundException {
        TaskCodeClasses code = codeClasses(packed);
        byte[] bytes = ObjectGraph.write(value, new WriteHooks() {
            @Override
            public Predicate<Class<?>> allowedHooks() {
                return new DeserializationHookPolicy(code.program(), accepted);
            }

            @Override
            public boolean isProgramLoader(ClassLoader loader) {
                return loader == program.getClassLoader();
            }
        });
        Set<String> named = new HashSet<>(code.named());
        named.addAll(packed.libraryClasses());
        var hooks = new DeserializationHookPolicy(type -> ClassShippingRules.isProgram(type, program), accepted);
        return ObjectGraph.readUntrusted(
                new ByteArrayInputStream(bytes),
                bytes.length,
                new ResultAllowList(hooks, named, program.getClassLoader()));
    }

    private static TaskCodeClasses codeClasses(PackedTask packed) throws IOException {
        try (var jar = new ZipInputStream(new ByteArrayInputStream(packed.code().bytes()))) {
            for (ZipEntry entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
                if (entry.getName().equals(TaskCodeClasses.FILE)) {
                    return TaskCodeClasses.decode(jar.readAllBytes());
                }
            }
        }
        throw new AssertionError("the task's jar does not list the classes that its code names");
    }
}
