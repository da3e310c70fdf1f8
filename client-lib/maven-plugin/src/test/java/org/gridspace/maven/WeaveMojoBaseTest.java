package org.gridspace.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.SystemStreamLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the plugin's goals on directories of compiled classes, as Maven does. */
class WeaveMojoBaseTest {
    private static final String CELL = """
            import org.gridspace.task.SharedObject;
            public abstract class Cell extends SharedObject { protected int n; protected abstract int step(); public synchronized int up() { return n += step(); } }
            """;
    private static final String USER = """
            public class User extends Cell implements java.util.concurrent.Callable<Integer> {
                private int steps;
                protected int step() { return ++steps; }
                public Integer call() { up(); up(); return new Cell() { protected int step() { return n + User.this.up(); } }.up(); }
            }
            """;

    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();

    @Test
    void weave_modulesOfABuild_shareTheirObjectsAndEachOthers() throws Exception {
        Path library = compile("library", CELL);
        weave(library);
        Path program = compile("program", USER, library);
        assertThatThrownBy(() -> call("User", program, library))
                .hasMessageContaining("the shared class User is not woven")
                .hasMessageContaining("gridspace-maven-plugin");

        weave(program, library);

        assertThat(call("User", program, library)).isEqualTo(6);
        assertThat(warnings).isEmpty();
    }

    /** Simulates a library that is rebuilt while a program that uses it is not. */
    @Test
    void sharedFields_superclassThatHasChangedSince_areRefused() throws Exception {
        Path old = compile("old", CELL);
        weave(old);
        String program =
                "public class User extends Cell implements java.util.concurrent.Callable<String> { long m; protected int step() { return 1; }"
                        + " public String call() { return ((org.gridspace.task.heap.Woven) this).sharedFields(); } }";
        Path user = compile("user", program, old);
        weave(user, old);
        Path changed = compile("changed", CELL.replace("int n;", "int n, more;"));
        weave(changed);

        assertThat(call("User", user, old)).isEqualTo("Cell.n I\nUser.m J");
        assertThatThrownBy(() -> call("User", user, changed))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("User was woven against a superclass with different fields");
    }

    @Test
    void weave_wovenClassesAndOthers_areNotWrittenAgain() throws Exception {
        Path classes = compile("classes", CELL);
        Files.writeString(classes.resolve("example.class"), "a resource");
        weave(classes);
        Map<Path, FileTime> before = ages(classes);

        weave(classes);

        assertThat(ages(classes)).isEqualTo(before).hasSize(2);
        assertThat(warnings)
                .hasSize(2)
                .allMatch("example.class is not a valid class file and is left unchanged"::equals);
    }

    @Test
    void weave_lockInASharedClass_failsTheBuildAndChangesNothing() throws Exception {
        Path classes = compile(
                "classes",
                CELL + "class Bad extends SharedObject { java.util.concurrent.locks.ReentrantLock lock;"
                        + " java.util.function.ToIntFunction<Bad> hash() { return System::identityHashCode; } }");
        Map<Path, FileTime> before = ages(classes);

        assertThatThrownBy(() -> weave(classes))
                .isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("field Bad.lock")
                .hasMessageContaining("new GridReadWriteLock()");

        assertThat(warnings).singleElement().asString().contains("identityHashCode");
        assertThat(ages(classes)).isEqualTo(before);
    }

    @Test
    void weave_projectWithoutSources_doesNothing() throws Exception {
        weave(folder.resolve("classes"));

        assertThat(folder).isEmptyDirectory();
    }

    private void weave(Path classes, Path... libraries) throws Exception {
        var goal = new WeaveMojo();
        goal.setLog(new SystemStreamLog() {
            @Override
            public void warn(CharSequence content) {
                warnings.add(content.toString());
            }
        });
        goal.weave(classes.toFile(), List.of(classPath(classes, libraries).split(File.pathSeparator)));
    }

    private static String classPath(Path classes, Path... libraries) {
        var all = new ArrayList<>(List.of(classes.toString()));
        Stream.of(libraries).map(Path::toString).forEach(all::add);
        all.add(System.getProperty("java.class.path"));
        return String.join(File.pathSeparator, all);
    }

    private Path compile(String name, String source, Path... libraries) throws IOException {
        Path classes = Files.createDirectory(folder.resolve(name));
        String type = source.contains("class User") ? "User" : "Cell";
        Path file = Files.writeString(folder.resolve(type + ".java"), source);
        String its = classPath(classes, libraries);
        String[] options = {"--release", "25", "-proc:none", "-d", classes.toString(), "-cp", its, file.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options))
                .isZero();
        return classes;
    }

    private static Object call(String type, Path... places) throws Exception {
        var urls = new ArrayList<URL>();
        for (Path each : places) {
            urls.add(each.toUri().toURL());
        }
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), WeaveMojoBaseTest.class.getClassLoader())) {
            return ((Callable<?>) loader.loadClass(type).getConstructor().newInstance()).call();
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    private static Map<Path, FileTime> ages(Path classes) throws IOException {
        var ages = new TreeMap<Path, FileTime>();
        try (Stream<Path> files = Files.list(classes)) {
            for (Path each : files.toList()) {
                ages.put(each, Files.getLastModifiedTime(each));
            }
        }
        return ages;
    }
}
