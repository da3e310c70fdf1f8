package org.gridspace.local.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.disk.Os;

/** Runs a program in a JVM of its own. */
public final class JavaProgram {
    public static final Path OWN_JDK = Path.of(System.getProperty("java.home"));

    /** The exit code of a program, and the lines of its standard output and error. */
    public record Result(int exitCode, List<String> lines) {}

    private JavaProgram() {}

    /** Returns a builder for the command {@code java}, with JVM options, a main class and its arguments. */
    public static ProcessBuilder of(Path jdk, String classPath, String... arguments) {
        var program = new ProcessBuilder(Os.java(jdk).toString(), "-XX:TieredStopAtLevel=1", "-cp", classPath);
        program.command().addAll(List.of(arguments));
        program.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS")); // Java prints them
        return program;
    }

    /** Runs the program to its end, and collects its output in a file in {@code folder}. */
    public static Result run(ProcessBuilder program, Path folder) throws Exception {
        Path output = folder.resolve("output");
        Process process = program.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return new Result(
                process.exitValue(),
                Files.readAllLines(output, StandardCharsets.ISO_8859_1).stream() // accepts any bytes
                        .filter(line -> !line.startsWith("SLF4J")) // the class path of the tests has no provider
                        .toList());
    }
}
