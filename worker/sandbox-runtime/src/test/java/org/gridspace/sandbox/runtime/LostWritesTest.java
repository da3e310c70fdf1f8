package org.gridspace.sandbox.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.gridspace.testkit.CompiledSources;
import org.gridspace.travel.value.MutationDetector;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that a lost write is reported with the program's variable and line, and that a library's cache is not. */
class LostWritesTest {
    private static final Path SOURCES = Path.of("src", "test", "programs");

    @TempDir
    private static Path folder;

    private static StrictJob job;
    private static Class<?> program;

    @BeforeAll
    static void compile() throws Exception {
        CompiledSources compiled = CompiledSources.of(SOURCES, folder.resolve("classes"));
        job = new StrictJob(List.of(
                compiled.jar(folder.resolve("shop.jar"), "shop"),
                compiled.jar(folder.resolve("graphs.jar"), "org", CompiledSources.LICENSE)));
        program = job.load("shop.Writes");
    }

    @AfterAll
    static void close() throws IOException {
        job.close();
    }

    static Stream<String> tasks() {
        return Stream.of(program.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(Method::getName)
                .sorted();
    }

    @ParameterizedTest
    @MethodSource("tasks")
    void run_anyTask_failsForExactlyItsLostWrite(String name) throws Exception {
        String label = expectedLabel(name);

        String warning = warningOf(name);

        if (label == null) {
            assertThat(warning).as(name).isNull();
        } else {
            assertThat(warning).as(name).contains(MutationDetector.CHANGES + label + ", but");
        }
    }

    @Test
    void run_libraryWrapperFillsTheProgramsList_fails() throws Exception {
        assertThat(warningOf("listInALibraryWrapper")).contains("the List that was passed to org.graphs.Graph");
    }

    private static @Nullable String warningOf(String name) throws Exception {
        Method factory = program.getDeclaredMethod(name);
        factory.setAccessible(true);
        return job.run(Objects.requireNonNull(factory.invoke(null)), program).warning();
    }

    private static @Nullable String expectedLabel(String name) throws IOException {
        List<String> lines = Files.readAllLines(SOURCES.resolve("shop/Writes.java"));
        String mark = "// " + name + ": ";
        for (int i = 0; i < lines.size(); i++) {
            int start = lines.get(i).indexOf(mark);
            if (start >= 0) {
                return lines.get(i).substring(start + mark.length()) + " (Writes.java:" + (i + 1) + ")";
            }
        }
        return null;
    }
}
