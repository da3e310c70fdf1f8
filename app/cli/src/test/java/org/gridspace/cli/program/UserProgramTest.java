package org.gridspace.cli.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import org.gridspace.cli.outcome.CommandFailedException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class UserProgramTest {
    private final String said = "said-" + UUID.randomUUID();
    private final StringWriter errors = new StringWriter();

    @TempDir
    Path folder;

    static Stream<JavaCompiler> compilers() {
        return Stream.of(SourceCompiler.find(), SourceCompiler.eclipse());
    }

    @AfterEach
    void forget() {
        System.clearProperty(said);
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void run_firstClassWithMain_whateverTheFileIsCalled(JavaCompiler compiler) throws Exception {
        UserProgram program = compiled(
                compiler,
                "my program.java",
                "package com.acme;",
                "record Zähler(int n) {}",
                "public class First { public static void main(String[] args) { " + saying("args[0] + new Zähler(7).n()")
                        + " } }",
                "class Second { public static void main(String[] args) { } }");
        assertThat(program.run(List.of("x"))).isZero();
        assertThat(System.getProperty(said)).isEqualTo("x7");
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void run_classesInOtherFiles_areCompiledWithIt(JavaCompiler compiler) throws Exception {
        source("src/com/acme/part/Wheel.java", "package com.acme.part; public class Wheel { public int n = 4; }");
        source("src/com/acme/Car.java", "package com.acme; class Car { int n = new com.acme.part.Wheel().n; }");
        source("src/com/acme/Broken.java", "package com.acme; class Broken { nothing }");
        UserProgram program = compiled(
                compiler,
                "src/com/acme/Main.java",
                "/* package com.other; */ package com.acme;",
                "class Main { public static void main(String[] args) { " + saying("new Car().n") + " } }");
        assertThat(program.run(List.of())).isZero();
        assertThat(System.getProperty(said)).isEqualTo("4");
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void open_mistakeInAnotherFile_isShownWithItsPlace(JavaCompiler compiler) throws Exception {
        source("Car.java", "\uFEFFclass Car {\r\n\tint n = missing;\r\n}");
        assertThatThrownBy(() -> compiled(compiler, "A.java", "class A { int n = new Car().n; }"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage(folder.resolve("A.java") + " does not compile: 1 error");
        assertThat(errors.toString())
                .startsWith(folder.toRealPath().resolve("Car.java") + ":2: error: ")
                .contains("\n\tint n = missing;\n\t        ^");
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void run_classOfTheSameNameBesideIt_isLeftAlone(JavaCompiler compiler) throws Exception {
        source("List.java", "class List {}");
        UserProgram program = compiled(
                compiler,
                "A.java",
                "import java.util.*;",
                "class A { public static void main(String[] args) { " + saying("List.of(7)") + " } }");
        assertThat(program.run(List.of())).isZero();
        assertThat(System.getProperty(said)).isEqualTo("[7]");
    }

    private void source(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    @ParameterizedTest
    @MethodSource("compilers")
    void open_mistakes_areShownWithTheirPlaces(JavaCompiler compiler) {
        assertThatThrownBy(() -> compiled(compiler, "A.java", "class A {", "\tint n = missing;", "}"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage(folder.resolve("A.java") + " does not compile: 1 error");
        assertThat(errors.toString())
                .startsWith(folder.resolve("A.java") + ":2: error: ")
                .contains("\n\tint n = missing;\n\t        ^");
    }

    @Test
    void open_noMain_saysWhatIsMissing() {
        assertThatThrownBy(() -> compiled(SourceCompiler.find(), "A.java", "class A { private void main() {} }"))
                .isInstanceOf(CommandFailedException.class)
                .hasMessage(folder.resolve("A.java")
                        + ": A has no public static main(String[]); add one, or run the file that has it");
    }

    @Test
    void run_mainThrows_endsWithOneAndItsOwnTrace() throws Exception {
        UserProgram program = compiled(
                SourceCompiler.find(),
                "A.java",
                "class A { public static void main(String[] args) {",
                "  Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> {"
                        + saying("thread.getName() + e.getStackTrace().length + e.getCause().getStackTrace().length")
                        + "});",
                "  throw new IllegalStateException(new RuntimeException()); } }");
        assertThat(program.run(List.of())).isEqualTo(1);
        assertThat(System.getProperty(said)).isEqualTo("main11");
    }

    @Test
    void run_mainLeavesAThread_waitsForIt() throws Exception {
        UserProgram program = compiled(
                SourceCompiler.find(),
                "A.java",
                "class A { public static void main(String[] args) { Thread main = Thread.currentThread();",
                "  new Thread(() -> { try { main.join(); } catch (InterruptedException e) { } " + saying("\"late\"")
                        + " }).start(); } }");
        assertThat(program.run(List.of())).isZero();
        assertThat(System.getProperty(said)).isEqualTo("late");
    }

    /** Classes that the copy does not define are loaded from the original example's package. */
    @Test
    void run_changedCopyOfAnExample_runsTheCopy() throws Exception {
        UserProgram program = compiled(
                SourceCompiler.find(),
                "Life.java",
                "package org.gridspace.examples.life;",
                "class Life { public static void main(String[] args) { "
                        + saying("\"changed \" + Pattern.class.getSimpleName()") + " } }");
        assertThat(program.run(List.of())).isZero();
        assertThat(System.getProperty(said)).isEqualTo("changed Pattern");
    }

    @Test
    void run_jarThatNamesAnother_findsItsClasses() throws Exception {
        Files.createDirectory(folder.resolve("lib"));
        jar("lib/library.jar", Map.of(), Map.of("picocli/CommandLine.class", classFile("picocli/CommandLine")));
        Path jar = jar(
                "program.jar",
                Map.of("Main-Class", "picocli.A", "Class-Path", "lib/library.jar"),
                Map.of("picocli/A.class", classFile("picocli/A")));
        assertThat(UserProgram.open(jar, new PrintWriter(errors)).run(List.of()))
                .isZero();
        assertThat(System.getProperty(said)).isEqualTo("the program's own picocli");
    }

    @Test
    void run_jarOfSpringBoot_findsItsClassesAndLibraries() throws Exception {
        Path library =
                jar("library.jar", Map.of(), Map.of("picocli/CommandLine.class", classFile("picocli/CommandLine")));
        Path jar = jar(
                "boot.jar",
                Map.of(
                        "Main-Class", "org.springframework.boot.loader.launch.JarLauncher",
                        "Start-Class", "picocli.A",
                        "Spring-Boot-Classes", "BOOT-INF/classes/",
                        "Spring-Boot-Lib", "BOOT-INF/lib/"),
                Map.of(
                        "BOOT-INF/classes/picocli/A.class", classFile("picocli/A"),
                        "BOOT-INF/lib/library.jar", Files.readAllBytes(library)));
        assertThat(UserProgram.open(jar, new PrintWriter(errors)).run(List.of()))
                .isZero();
        assertThat(System.getProperty(said)).isEqualTo("the program's own picocli");
    }

    /**
     * Compiles a program together with its own version of a library that Gridspace also uses, and returns the named
     * class file.
     */
    private byte[] classFile(String name) throws IOException {
        Path file = Files.writeString(
                folder.resolve("A.java"),
                "package picocli; class A { public static void main(String[] args) { "
                        + saying("CommandLine.text()") + " } }\n"
                        + "class CommandLine { static String text() { return \"the program's own picocli\"; } }");
        URL place = new SourceCompiler(SourceCompiler.find(), new PrintWriter(errors))
                .compile(SourceFile.read(file), SiblingSources.of(SourceFile.read(file)), "")
                .classes()
                .baseUrl();
        try (InputStream in = new URL(place, name + ".class").openStream()) {
            return in.readAllBytes();
        }
    }

    private Path jar(String name, Map<String, String> attributes, Map<String, byte[]> files) throws IOException {
        var manifest = new Manifest();
        manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
        attributes.forEach(manifest.getMainAttributes()::putValue);
        Path file = folder.resolve(name);
        try (var out = new JarOutputStream(Files.newOutputStream(file), manifest)) {
            for (Map.Entry<String, byte[]> each : files.entrySet()) {
                out.putNextEntry(new JarEntry(each.getKey()));
                out.write(each.getValue());
            }
        }
        return file;
    }

    private UserProgram compiled(JavaCompiler compiler, String name, String... lines) throws IOException {
        SourceFile source = SourceFile.read(Files.write(folder.resolve(name), List.of(lines)));
        return UserProgram.compiled(
                source,
                () -> compiler,
                new CompileCache(folder.resolve(".cache"), 1 << 20),
                new PrintWriter(errors, true));
    }

    private String saying(String expression) {
        return "System.setProperty(\"" + said + "\", \"\" + " + expression + ");";
    }
}
