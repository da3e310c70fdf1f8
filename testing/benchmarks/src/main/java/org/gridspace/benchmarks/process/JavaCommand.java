package org.gridspace.benchmarks.process;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.worker.JitOptions;

/**
 * Builds a command line for the Java installation that runs this process. All benchmark processes use the same garbage
 * collector and create no performance data files. Immutable.
 *
 * @param options the JVM options
 * @param classPath the jars and directories on the class path
 */
public record JavaCommand(List<String> options, List<String> classPath) {

    private static final List<String> COMMON = List.of(collector(), "-XX:-UsePerfData", "-XX:MetaspaceSize=64m");

    private static final List<String> INHERITED_OPTION_PREFIXES = List.of(
            "-XX:SharedArchiveFile=",
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=",
            "-XX:AsyncDeflationInterval=",
            "-XX:GuaranteedSafepointInterval=",
            "-XX:+UseTransparentHugePages",
            "-XX:TieredStopAtLevel=",
            "-XX:CompileThresholdScaling=",
            "--sun-misc-unsafe-memory-access=",
            "--enable-native-access=",
            "--enable-final-field-mutation=",
            "-Xlog:");

    /** Makes immutable copies of the lists. */
    public JavaCommand {
        options = List.copyOf(options);
        classPath = List.copyOf(classPath);
    }

    /** Returns a command with the class path and the startup options of this process. */
    public static JavaCommand own(String... options) {
        return new JavaCommand(
                Stream.concat(Stream.of(options), inheritedOptions().stream()).toList(), ownClassPath());
    }

    /** Like {@link #own}, with the compiler options that the launcher gives to a Gridspace host. */
    public static JavaCommand service(String... options) {
        return own(Stream.concat(Stream.of(options), JitOptions.HOST.stream()).toArray(String[]::new));
    }

    /**
     * Returns the options of this JVM that child processes inherit to start quickly. These include the class archive
     * and huge pages from the launcher, and the JIT settings from tests.
     */
    public static List<String> inheritedOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> INHERITED_OPTION_PREFIXES.stream().anyMatch(option::startsWith))
                .toList();
    }

    /**
     * Returns the garbage collector option of this JVM, or the option for the serial collector if there is none. An
     * environment variable that selects a collector also applies to child processes.
     */
    public static String collector() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.matches("-XX:\\+Use(G1|Z|Shenandoah|Parallel)GC"))
                .findFirst()
                .orElse("-XX:+UseSerialGC");
    }

    /** Returns the path of the {@code java} program that runs this process. */
    public static String executable() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    /** Returns the class path of this process. */
    public static List<String> ownClassPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.toUnmodifiableList());
    }

    /**
     * Returns the jar or directory that a class was loaded from, for a process that needs only that class path entry.
     */
    public static String classPathEntryOf(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        try {
            return Path.of(source.getLocation().toURI()).toString();
        } catch (URISyntaxException e) {
            throw new IllegalStateException("the code location of " + type + " is not a valid URI", e);
        }
    }

    /** Returns the command line that runs {@code mainClass} with the given arguments. */
    public List<String> run(Class<?> mainClass, String... arguments) {
        var command = new ArrayList<String>();
        command.add(executable());
        command.addAll(COMMON);
        command.addAll(options);
        command.add("-cp");
        command.add(String.join(File.pathSeparator, classPath));
        command.add(mainClass.getName());
        command.addAll(Arrays.asList(arguments));
        return command;
    }
}
