package org.gridspace.cli.system.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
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
        assertThat(launch(command, java(25), Map.of()))
                .contains(command.equals("worker") ? JitOptions.WORKER : JitOptions.HOST);
    }

    @ParameterizedTest
    @ValueSource(ints = {25, 26})
    void javaOnThePath_from25On_isUsedWithTheOptionsThatItKnows(int version) throws IOException {
        String started = launch(java(version), Map.of());

        assertThat(started).startsWith("Java " + version + ":");
        assertThat(started).contains(UNSAFE);
        assertThat(started.contains("--enable-final-field-mutation")).isEqualTo(version >= 26);
    }

    /** Some updates of Java reject an experimental option even with {@code IgnoreUnrecognizedVMOptions}. */
    @Test
    void node_javaWithExperimentalHeapTrimming_starts() throws IOException {
        Path home = java(26);
        script(home.resolve("bin/java"), """
                case "$*" in
                  *-XX:+UnlockExperimentalVMOptions*-XX:TrimNativeHeapInterval=*) echo "Started with trimming" ;;
                  *-XX:TrimNativeHeapInterval=*) echo "VM option 'TrimNativeHeapInterval' is experimental" ;;
                esac""");

        assertThat(launch("node", home, Map.of())).startsWith("Started with trimming");
    }

    @Test
    void node_withTheSettingHeap_isStartedWithThatHeap() throws IOException {
        Path home = java(25);
        script(home.resolve("bin/java"), """
                case "$*" in
                  *" node --print-heap") printf 'A warning\\n-Xmx1024\\n' ;;
                  *) echo "Started: $*" ;;
                esac""");

        assertThat(launch("node", home, Map.of()))
                .startsWith("Started:")
                .contains(" -Xmx1024 ")
                .doesNotContain("warning");
        assertThat(launch("node", java(26), Map.of())).startsWith("Java 26:").doesNotContain("-Xmx");
    }

    @Test
    void temporaryFolder_followsTheVariable_unlessItIsUnusableOrThePropertyIsSet() throws IOException {
        String scratch = folder.toRealPath().toString();

        assertThat(launch("each", java(25), Map.of("TMPDIR", scratch))).contains("-Djava.io.tmpdir=" + scratch + " ");
        assertThat(launch("each", java(25), Map.of("TMPDIR", scratch + "/missing")))
                .contains("ignoring TMPDIR")
                .doesNotContain("-Djava.io.tmpdir");
        assertThat(launch("run", java(25), Map.of("TMPDIR", scratch, "JDK_JAVA_OPTIONS", "-Djava.io.tmpdir=/own")))
                .doesNotContain("-Djava.io.tmpdir");
    }

    @Test
    void javaHome_comesBeforeThePath_unlessItIsTooOld() throws IOException {
        assertThat(launch(java(25), Map.of("JAVA_HOME", java(27).toString()))).startsWith("Java 27:");
        assertThat(launch(java(26), Map.of("JAVA_HOME", java(24).toString()))).startsWith("Java 26:");
    }

    @Test
    void scriptOfAVersionManager_isAskedWhereItsJavaIs() throws IOException {
        script(folder.resolve("shims/bin/java"), "echo '    java.home = " + java(26) + "'");
        assertThat(launch(folder.resolve("shims"), Map.of())).startsWith("Java 26:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/bin/sh", "/bin/bash", "/usr/bin/busybox sh"})
    void environment_withEveryNameOfTheLauncher_reachesJavaUnchanged(String shell) throws IOException {
        assumeTrue(Os.isLinux() && Files.isExecutable(Path.of(shell.split(" ", -1)[0])));
        Path home = java(25);
        script(home.resolve("bin/java"), "/bin/cat /proc/$$/environ; :");
        var builder =
                new ProcessBuilder(Stream.concat(Stream.of(shell.split(" ")), Stream.of(launcher.toString(), "run"))
                        .toList());
        Map<String, String> exported = new TreeMap<>(EnvironmentIT.variables());
        exported.putAll(Map.of("PATH", home + "/bin:" + System.getenv("PATH"), "HOME", folder.toString()));
        builder.environment().clear();
        builder.environment().putAll(exported);

        String printed = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        Map<String, String> received = EnvironmentIT.parse(printed);
        received.keySet().removeAll(List.of("PWD", "SHLVL", "_")); // every shell sets these
        assertThat(received).isEqualTo(exported);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gridspace", "gridspace/launcher"})
    void classArchive_behindALink_isNeitherUsedNorEvicted(String link) throws IOException {
        Files.writeString(launcher.resolveSibling("share-classes.sh"), "");
        Path old = oldArchive(link.equals("gridspace") ? "work/launcher/1234567-890" : "work/1234567-890");
        Files.createDirectories(folder.resolve("cache/" + link).getParent());
        Files.createSymbolicLink(folder.resolve("cache/" + link), folder.resolve("work"));

        assertThat(launch("run", java(25), Map.of("XDG_CACHE_HOME", folder + "/cache")))
                .startsWith("Java 25:")
                .doesNotContain("SharedArchiveFile");
        assertThat(old).exists();
        assertThat(old.getParent().getParent().toFile().list()).hasSize(1);
    }

    @Test
    void classArchive_old_isEvictedWithoutTheUsersFiles() throws IOException {
        Files.writeString(launcher.resolveSibling("share-classes.sh"), "");
        Path ours = oldArchive("cache/gridspace/launcher/1234567-890");
        Path users = oldArchive("cache/gridspace/launcher/thesis");

        launch("run", java(25), Map.of("XDG_CACHE_HOME", folder + "/cache"));

        assertThat(ours.getParent()).doesNotExist();
        assertThat(users).exists();
    }

    /** Makes {@link #launcher} that of a checkout, whose archive the real script has created with Java 25. */
    private Path builtCheckout() throws Exception {
        Path checkout = folder.toRealPath().resolve("checkout");
        Path dist = Files.createDirectories(checkout.resolve("app/cli/target/dist"));
        Files.createFile(dist.resolve(".stamp"));
        launcher = Files.move(launcher, checkout.resolve("gridspace"));
        script(checkout.resolve("packaging/share-classes.sh"), "touch \"$2/classes.jsa\"");
        Path home = java(25);
        script(home.resolve("bin/java"), """
                for word; do case $word in -XX:ArchiveClassesAtExit=*) touch "${word#*=}" ;; esac; done
                echo "    java.home = $JAVA_HOME\"""");
        var share = new ProcessBuilder(
                "sh", SourceCheckout.file("packaging/share-classes.sh").toString(), dist.toString());
        share.environment().put("JAVA_HOME", home.toString());
        script(home.resolve("bin/sync"), "echo \"$1\" > \"$JAVA_HOME/synced\"");
        share.environment().merge("PATH", home + "/bin", (path, first) -> first + ":" + path);
        assertThat(share.start().waitFor()).isZero();
        return checkout;
    }

    @ParameterizedTest
    @ValueSource(strings = {"moved", "copied", "another Java", "updated Java"})
    void classArchive_ofACheckout_isUsedWhileItFitsAndThenRebuilt(String change) throws Exception {
        Path checkout = builtCheckout();
        Path home = java(25);
        Map<String, String> cache = Map.of("XDG_CACHE_HOME", folder + "/cache");
        assertThat(launch("run", home, cache)).contains("SharedArchiveFile=" + checkout + "/app/");
        assertThat(folder.resolve("cache")).doesNotExist();

        if (change.equals("updated Java")) {
            Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.2\"\n");
        } else if (!change.equals("another Java")) {
            String command = change.equals("moved") ? "mv" : "cp -a";
            var shell = new ProcessBuilder("sh", "-c", command + " checkout elsewhere");
            assertThat(shell.directory(folder.toFile()).start().waitFor()).isZero();
            launcher = folder.resolve("elsewhere/gridspace");
        }
        Path chosen = change.equals("another Java") ? java(27) : home;

        assertThat(launch("run", chosen, cache)).startsWith("Java ").doesNotContain("SharedArchiveFile");
        await().untilAsserted(() ->
                assertThat(launch("ls", chosen, cache)).contains("SharedArchiveFile=" + folder + "/cache/"));
    }

    /** Java crashes at every start with an archive that a power cut has truncated (JDK-8287101). */
    @Test
    void classArchive_beforeItGetsItsName_isForcedToDisk() throws Exception {
        Path dist = builtCheckout().resolve("app/cli/target/dist");

        assertThat(java(25).resolve("synced")).hasContent(dist + "/classes.part");
        assertThat(dist.resolve("classes.jsa")).exists();
    }

    private Path oldArchive(String directory) throws IOException {
        Path archive = Files.createFile(
                Files.createDirectories(folder.resolve(directory)).resolve("classes.jsa"));
        Files.setLastModifiedTime(archive.getParent(), FileTime.fromMillis(0));
        return archive;
    }
}
