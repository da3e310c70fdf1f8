package org.gridspace.console.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.gridspace.disk.Os;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.JitOptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which Java the launcher chooses and which options it passes. The Java installations are fake scripts that print
 * their version and arguments.
 */
class LauncherTest {
    private static final String UNSAFE = "--sun-misc-unsafe-memory-access=allow";

    @TempDir
    private Path folder;

    private Path launcher;

    @BeforeEach
    void unpack() throws IOException {
        Files.createDirectories(folder.resolve("archive/lib"));
        launcher = Files.createDirectories(folder.resolve("archive/bin")).resolve("gridspace");
        Files.copy(SourceCheckout.file("gridspace"), launcher, StandardCopyOption.COPY_ATTRIBUTES);
    }

    private Path java(int version) throws IOException {
        Path home = folder.resolve("java " + version);
        script(home.resolve("bin/java"), "echo \"Java " + version + ": $*\"");
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + ".0.1\"\n");
        return home;
    }

    private static Path script(Path file, String line) throws IOException {
        Files.createDirectories(file.getParent());
        return Os.setMode(Files.writeString(file, "#!/bin/sh\n" + line + "\n"), "rwx------");
    }

    private String launch(Path onPath, Map<String, String> environment) throws IOException {
        return launch("tracker", onPath, environment);
    }

    private String launch(String command, Path onPath, Map<String, String> environment) throws IOException {
        var builder = new ProcessBuilder(launcher.toString(), command).redirectErrorStream(true);
        builder.environment().remove("JAVA_HOME");
        builder.environment().merge("PATH", onPath + "/bin", (path, first) -> first + ":" + path);
        builder.environment().putAll(environment);
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"space", "worker"})
    void service_hasTheCompilerOptionsThatLocalGridsAndBenchmarksUse(String command) throws IOException {
        assertThat(launch(command, java(17), Map.of()))
                .contains(command.equals("worker") ? JitOptions.WORKER : JitOptions.HOST);
    }

    @ParameterizedTest
    @ValueSource(ints = {17, 21, 24, 25, 26})
    void javaOnThePath_from17On_isUsedWithTheOptionsThatItKnows(int version) throws IOException {
        String started = launch(java(version), Map.of());

        assertThat(started).startsWith("Java " + version + ":");
        assertThat(started.contains(UNSAFE)).isEqualTo(version >= 24);
        assertThat(started.contains("--enable-final-field-mutation")).isEqualTo(version >= 26);
    }

    /** Java 17.0.10 and 21.0.2 reject an experimental option even with {@code IgnoreUnrecognizedVMOptions}. */
    @Test
    void node_javaWithExperimentalHeapTrimming_starts() throws IOException {
        Path home = java(21);
        script(home.resolve("bin/java"), """
                case "$*" in
                  *-XX:+UnlockExperimentalVMOptions*-XX:TrimNativeHeapInterval=*) echo "Started with trimming" ;;
                  *-XX:TrimNativeHeapInterval=*) echo "VM option 'TrimNativeHeapInterval' is experimental" ;;
                esac""");

        assertThat(launch("node", home, Map.of())).startsWith("Started with trimming");
    }

    @Test
    void controlGroup_withAMemoryLimit_determinesTheDefaultHeap() throws IOException {
        Files.writeString(
                launcher,
                Files.readString(launcher)
                        .replace("/proc/", folder + "/proc/")
                        .replace("/sys/fs/cgroup", folder + "/cgroup"));
        Files.writeString(Files.createDirectories(folder.resolve("proc/self")).resolve("cgroup"), "0::/pod/space\n");
        Files.writeString(folder.resolve("proc/meminfo"), "MemTotal:  4000000 kB\n");
        Files.writeString(
                Files.createDirectories(folder.resolve("cgroup/pod/space")).resolve("memory.max"), "max\n");
        Files.writeString(folder.resolve("cgroup/memory.max"), "9000000000\n");
        assertThat(launch("space", java(17), Map.of())).startsWith("Java 17:").doesNotContain("MaxRAM");

        Files.writeString(folder.resolve("cgroup/pod/memory.max"), "536870912\n");
        assertThat(launch("space", java(17), Map.of())).startsWith("Java 17:").contains("-XX:MaxRAM=536870912 ");
        assertThat(launch("space", java(25), Map.of())).doesNotContain("MaxRAM");
        assertThat(launch("space", java(17), Map.of("JAVA_TOOL_OPTIONS", "-XX:MaxRAM=1g")))
                .doesNotContain("MaxRAM");
    }

    @Test
    void javaHome_comesBeforeThePath_unlessItIsTooOld() throws IOException {
        assertThat(launch(java(17), Map.of("JAVA_HOME", java(25).toString()))).startsWith("Java 25:");
        assertThat(launch(java(21), Map.of("JAVA_HOME", java(11).toString()))).startsWith("Java 21:");
    }

    @Test
    void scriptOfAVersionManager_isAskedWhereItsJavaIs() throws IOException {
        script(folder.resolve("shims/bin/java"), "echo '    java.home = " + java(21) + "'");
        assertThat(launch(folder.resolve("shims"), Map.of())).startsWith("Java 21:");
    }

    @Test
    void securityManager_takesAJavaThatHasOne() throws IOException {
        assertThat(launch(java(21), Map.of("JAVA_HOME", java(25).toString(), "GRIDSPACE_SECURITY", "1")))
                .startsWith("Java 21:")
                .contains("-Djava.security.manager");
    }
}
