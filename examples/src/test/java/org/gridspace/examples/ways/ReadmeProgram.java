package org.gridspace.examples.ways;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;
import org.gridspace.testkit.SourceCheckout;

/** The exact program from the README, and the jars that its Maven dependency resolves to. Immutable. */
final class ReadmeProgram {
    /** The program's expected output. */
    static final String SQUARES = LongStream.rangeClosed(1, 10)
            .map(n -> n * n)
            .mapToObj(Long::toString)
            .collect(Collectors.joining("\n"));

    private static final Pattern BLOCK = Pattern.compile("```java\n(.*?)```", Pattern.DOTALL);
    private static final String LOCAL = "Grid.local(2)";
    private static final String MAP = "pool.map(";
    private static final String SUBMIT = """
            long side = 7;
            if (pool.submit(() -> side * side).join() != 49) throw new AssertionError("wrong result of submit");
            """;

    private final Path folder;
    private final String source;
    private final List<Path> jars;

    private ReadmeProgram(Path folder, String source, List<Path> jars) {
        this.folder = folder;
        this.source = source;
        this.jars = jars;
    }

    /** Reads the program from the README. Its compiled classes will be written to {@code folder}. */
    static ReadmeProgram read(Path folder) throws IOException {
        Matcher blocks = BLOCK.matcher(Files.readString(SourceCheckout.file("README.md")));
        String source = blocks.results()
                .map(block -> block.group(1))
                .filter(text -> text.contains("class Squares"))
                .findFirst()
                .orElseThrow();
        assertThat(source).contains(LOCAL);
        Path list = Path.of("target", "dependencies.txt"); // written by the build
        List<Path> jars = Stream.of(Files.readString(list).strip().split(File.pathSeparator))
                .map(Path::of)
                .toList();
        return new ReadmeProgram(folder, source, jars);
    }

    List<Path> jars() {
        return jars;
    }

    String source() {
        return source;
    }

    /** Returns a variant of the program that connects to the grid whose address is its first argument. */
    ReadmeProgram connecting() {
        return new ReadmeProgram(folder, source.replace(LOCAL, "Grid.connect(args[0])"), jars);
    }

    /** Returns a variant of the program that also runs a task with {@code submit}, and fails if its result is wrong. */
    ReadmeProgram alsoSubmitting() {
        assertThat(source).containsOnlyOnce(MAP);
        return withSource(source.replace(MAP, SUBMIT + MAP));
    }

    /** Returns a different program with the same libraries. Its class must also be named {@code Squares}. */
    ReadmeProgram withSource(String other) {
        return new ReadmeProgram(folder, other, jars);
    }

    static String classPath(List<Path> places) {
        return places.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /** Compiles the program and returns the directory with its classes. */
    Path compiled() throws IOException {
        Path sources = Files.createTempDirectory(folder, "sources");
        return compile(List.of(Files.writeString(sources.resolve("Squares.java"), source)), "--class-path");
    }

    /** Compiles the program as the module {@code app}, in a named package as modules require. */
    Path module() throws IOException {
        return module("module app { requires gridspace.client; }");
    }

    /** Compiles the program as a module with the given declaration. */
    Path module(String declaration) throws IOException {
        Path sources = Files.createTempDirectory(folder, "sources");
        return compile(
                List.of(
                        Files.writeString(sources.resolve("module-info.java"), declaration),
                        Files.writeString(sources.resolve("Squares.java"), "package app;\n" + source)),
                "--module-path");
    }

    /** Returns a variant of the program that is compiled with further libraries. */
    ReadmeProgram withJars(List<Path> further) {
        return new ReadmeProgram(
                folder, source, Stream.concat(jars.stream(), further.stream()).toList());
    }

    private Path compile(List<Path> files, String pathOption) throws IOException {
        Path classes = Files.createTempDirectory(folder, "classes");
        List<String> options = new ArrayList<>(
                List.of("--release", "25", "-proc:none", "-d", classes.toString(), pathOption, classPath(jars)));
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        var problems = new StringWriter();
        boolean done = compiler.getTask(
                        problems,
                        null,
                        null,
                        options,
                        null,
                        compiler.getStandardFileManager(null, null, null).getJavaFileObjectsFromPaths(files))
                .call();
        assertThat(done).as(problems.toString()).isTrue();
        return classes;
    }
}
