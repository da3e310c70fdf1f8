package org.gridspace.worker.sandbox;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.gridspace.common.JvmArguments;
import org.gridspace.disk.ControlGroup;
import org.gridspace.disk.Os;
import org.gridspace.policy.Resource;
import org.gridspace.policy.SandboxProfile;
import org.gridspace.sandbox.runtime.image.SandboxImage;
import org.gridspace.sandbox.runtime.protocol.SandboxProcessSettings;

/** Builds the JVM options of a sandbox process. Stateless. */
final class JvmOptions {
    /** Log format with level, logger, message and throwable on one line, matching the SLF4J output of a task. */
    private static final String LOG_LINE = "%4$s %3$s: %5$s%6$s%n";

    /**
     * Name of the worker's system property that lists additional JVM options for sandbox processes, separated by
     * spaces.
     */
    static final String PROPERTY = "gridspace.sandbox.jvm-options";

    /** A later option does not override one of these, because the JVM refuses to start with two collectors. */
    private static final Pattern COLLECTOR = Pattern.compile("-XX:\\+Use(G1|Z|Shenandoah|Parallel|Epsilon)GC");

    /** The options with which an operator or a program lays out the heap itself. */
    private static final Pattern GENERATIONS =
            Pattern.compile("-Xm[sn].*|-XX:((Max)?NewSize|NewRatio|(Initial|Min)HeapSize)=.*");

    private static final long INITIAL_GENERATION_BYTES = 96L << 20;
    private static final long MAX_YOUNG_BYTES = 1L << 30;

    /** Inlining the path around a task, including the codec, costs the compiler seconds, and saves a task almost nothing. */
    private static final List<String> NOT_INLINED = List.of(
            "sandbox.runtime.Job*",
            "sandbox.runtime.Task*",
            "sandbox.runtime.Program*",
            "sandbox.runtime.grid.*",
            "sandbox.runtime.protocol.*",
            "graph.Graph*",
            "graph.Class*",
            "graph.Pending*");

    private JvmOptions() {}

    /** Returns the options that are the same for all processes of a sandbox. */
    static List<String> of(
            SandboxProfile profile, TaskNetwork network, SandboxImage image, SandboxLevel level, Path startDirectory)
            throws IOException {
        int java = image.feature();
        long metaspace = profile.limit(Resource.METASPACE);
        List<String> options = new ArrayList<>();
        // A JVM in a sandbox cannot see the quota of its container.
        options.add("-XX:ActiveProcessorCount=" + ControlGroup.availableProcessors());

        options.addAll(operatorsOptions()); // early, so that the policy's limits win
        options.addAll(List.of(
                "-XX:MaxDirectMemorySize=" + profile.limit(Resource.DIRECT_MEMORY),
                "-XX:MaxMetaspaceSize=" + metaspace,
                "-XX:CompressedClassSpaceSize=" + Math.min(metaspace / 3 * 2, 3L << 30),
                "-XX:ReservedCodeCacheSize=128m",
                "-XX:CompileCommand=quiet",
                "-XX:-UsePerfData",
                "-XX:+DisableAttachMechanism",
                "-XX:+CrashOnOutOfMemoryError", // unlike an exit, a crash reports the stack
                "-XX:-CreateCoredumpOnCrash",
                "-XX:+ErrorFileToStderr",
                "-Xrs",
                "-XX:+DisplayVMOutputToStderr",
                "-Xlog:disable",
                "-Xlog:all=error:stderr"));
        NOT_INLINED.forEach(classes -> options.add("-XX:CompileCommand=dontinline,org.gridspace." + classes + "::*"));
        options.addAll(heap(profile.limit(Resource.MEMORY)));
        if (localOptions().stream().anyMatch(JvmArguments::setsAssertions)) {
            options.add("-D" + SandboxProcessSettings.OWN_ASSERTIONS + "=true");
        }
        boolean isAtHome = startDirectory.equals(image.home());
        if (image.archived() && isAtHome && !hasAgent(options)) {
            options.addAll(classArchive(image, level));
        }
        options.addAll(network.jvmOptions(level));
        options.addAll(withoutWarnings(java));
        if (profile.directory() != null && isAtHome) {
            options.add("-D" + SandboxProcessSettings.DIRECTORY + "=" + profile.directory());
        }
        if (profile.runsPrograms()) {
            options.add("-D" + SandboxProcessSettings.PROGRAMS + "=true");
        }
        if (level.isolated()) {
            options.add("-D" + SandboxProcessSettings.ISOLATED + "=true");
        } else if (profile.isUnconfined()) {
            options.add("-D" + SandboxProcessSettings.UNCONFINED + "=true");
            Stream.of("java.io.tmpdir", "user.home")
                    .forEach(name -> options.add("-D" + name + "=" + System.getProperty(name)));
        }
        options.addAll(List.of(
                "-Dfile.encoding=UTF-8",
                "-Duser.timezone=UTC",
                "-Duser.language=en",
                "-Duser.name=" + (profile.isUnconfined() ? System.getProperty("user.name") : "sandbox"),
                "-Djava.awt.headless=true",
                "-Djava.util.logging.SimpleFormatter.format=" + LOG_LINE,
                "-cp",
                isAtHome ? image.classPath() : image.childJar() + File.pathSeparator + image.codecJar()));
        return options;
    }

    /** An agent makes the JVM read archived classes from their jars, whose relative paths do not outlast the start. */
    private static boolean hasAgent(List<String> options) {
        return DiagnosticOptions.areSet()
                || Stream.concat(options.stream(), localOptions().stream())
                        .anyMatch(option -> option.matches("-(java)?agent.*"));
    }

    private static List<String> classArchive(SandboxImage image, SandboxLevel level) {
        // An absolute path, because the JVM opens the archive again when Flight Recorder instruments a class.
        Path home =
                level.isolated() ? Path.of(BubblewrapArgs.HOME) : image.home().toAbsolutePath();
        String archive = "-XX:SharedArchiveFile=" + home.resolve(SandboxImage.ARCHIVE);
        return level.isolated() // relocation would make each process copy the archive (14 MB, 40 ms)
                ? List.of(archive, "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0")
                : List.of(archive);
    }

    /**
     * Returns the options for the heap. With the serial collector, an array must fit into the old generation, so that has
     * the size of the whole limit. The initial sizes are fixed, because the JVM's depend on the machine and on its version.
     */
    private static List<String> heap(long limit) {
        if (localOptions().stream().anyMatch(COLLECTOR.asMatchPredicate())) {
            return List.of("-Xmx" + limit);
        } else if (Stream.concat(operatorsOptions().stream(), localOptions().stream())
                .anyMatch(GENERATIONS.asMatchPredicate())) {
            return List.of("-XX:+UseSerialGC", "-Xmx" + limit);
        }
        long young = youngBytes(limit);
        long initialYoung = Math.min(young, INITIAL_GENERATION_BYTES);
        return List.of(
                "-XX:+UseSerialGC",
                "-Xmx" + (limit + young),
                "-Xms" + (initialYoung + Math.min(limit, INITIAL_GENERATION_BYTES)),
                "-XX:NewSize=" + initialYoung,
                "-XX:MaxNewSize=" + young);
    }

    /** Returns the size of the young generation, which a process has in addition to its limit on the heap. */
    static long youngBytes(long limit) {
        return Math.min(limit / 8, MAX_YOUNG_BYTES) >> 20 << 20;
    }

    /** Returns the options in {@link #PROPERTY}, except for those that select a garbage collector. */
    static List<String> operatorsOptions() {
        String options = System.getProperty(PROPERTY, "");
        return Stream.of(options.split("\\s+"))
                .filter(option ->
                        !option.isEmpty() && !COLLECTOR.matcher(option).matches())
                .toList();
    }

    /**
     * Returns the options that the program has set which started this worker. That program also defines the policy, so
     * they take precedence over all others.
     */
    static List<String> localOptions() {
        return programsOptions().stream()
                .filter(option -> !JvmArguments.isDebugger(option) && !JvmArguments.isRecording(option))
                .toList();
    }

    /** Like {@link #localOptions}, together with the {@link DiagnosticOptions}. */
    static List<String> programsOptions() {
        return Stream.iterate(0, number -> number + 1)
                .map(number -> System.getProperty(JvmArguments.LOCAL_PROPERTY + number))
                .takeWhile(Objects::nonNull)
                .toList();
    }

    /**
     * Returns the directory in which a sandbox process starts. This is normally the image's directory, because the
     * class archive refers to its jars by relative paths. The process then changes to the tasks' working directory with a library that it
     * writes to its scratch directory. Where that is not possible, it starts in the working directory and does not use the
     * archive.
     *
     * @param folder the directory that holds the scratch directories of processes without OS isolation
     */
    static Path startDirectory(SandboxProfile profile, SandboxImage image, SandboxLevel level, Path folder)
            throws IOException {
        Path tasks = profile.directory();
        return tasks == null || level.isolated() || Os.isLinux() && profile.scratch() && allowsLibraries(folder)
                ? image.home()
                : tasks;
    }

    /** A file system that is mounted {@code noexec} does not. */
    private static boolean allowsLibraries(Path folder) throws IOException {
        Path probe = Files.createTempFile(folder, "executable-", "", Os.mode(folder, "rwx------"));
        try {
            return Files.isExecutable(probe);
        } finally {
            Files.delete(probe);
        }
    }

    /** Returns the options that suppress warnings about operations that older Java versions allowed. */
    static List<String> withoutWarnings(int java) {
        var options =
                new ArrayList<>(List.of("--illegal-native-access=allow", "--sun-misc-unsafe-memory-access=allow"));
        if (java >= 26) {
            options.add("--enable-final-field-mutation=ALL-UNNAMED");
        }
        return options;
    }

    /** Returns the options that set the temporary directory and the home directory of a sandbox process. */
    static List<String> scratchOptions(Path scratch) {
        return List.of("-Djava.io.tmpdir=" + scratch, "-Duser.home=" + scratch);
    }
}
