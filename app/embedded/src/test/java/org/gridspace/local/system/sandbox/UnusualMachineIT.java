package org.gridspace.local.system.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.local.programs.ClosedFolder;
import org.gridspace.local.programs.Everyday;
import org.gridspace.local.programs.Isolation;
import org.gridspace.local.system.JavaProgram;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code Grid.local} where something keeps it from its usual sandbox. */
class UnusualMachineIT {
    @TempDir
    private Path root;

    @BeforeEach
    void requireBubblewrap() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/bwrap")), "bubblewrap is not installed");
    }

    @Test
    void local_inAPrivateFolderWhileTemporaryFilesAreCleaned_staysIsolatedAndLeavesNothing() throws Exception {
        Os.setMode(root, "rwxr-xr-x");
        Path temporary = Os.setMode(Files.createDirectory(root.resolve("tmp")), "rwxr-xr-x");
        Path closed = Os.setMode(Files.createDirectory(root.resolve("closed")), "rwx------");
        ProcessBuilder program = JavaProgram.of(
                        JavaProgram.OWN_JDK,
                        System.getProperty("java.class.path"),
                        "-Djava.io.tmpdir=" + temporary,
                        "-Xlog:class+load:file=" + root.resolve("classes"),
                        ClosedFolder.class.getName())
                .directory(Files.createDirectory(closed.resolve("project")).toFile());

        List<String> lines = JavaProgram.run(program, root).lines();

        assertThat(lines).containsSubsequence("isolated true", "NoSuchFileException", "still isolated true");
        assertThat(lines).noneMatch(line -> line.contains("SEVERE"));
        assertThat(lines)
                .filteredOn(line -> line.contains("cannot read files in the working directory"))
                .hasSize("root".equals(System.getProperty("user.name")) ? 1 : 0);
        assertThat(temporary).isEmptyDirectory();
        assertThat(Files.readAllLines(root.resolve("classes")))
                .as("the program has started no lookup service and no discovery")
                .anyMatch(line -> line.contains("SpaceServer"))
                .noneMatch(line -> line.contains(".reggie.") || line.contains("TrackerDiscovery"));
    }

    @Test
    void local_jdkAndLibrariesInAPrivateFolder_isIsolatedWithoutAWarning() throws Exception {
        Path closed = Os.setMode(Files.createDirectory(root.resolve("closed")), "rwx------");
        Path jdk = Files.createDirectory(closed.resolve("jdk"));
        for (String part : List.of("bin", "conf", "lib", "release")) {
            copy(JavaProgram.OWN_JDK.resolve(part), jdk.resolve(part));
        }
        var classPath = new StringJoiner(File.pathSeparator);
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            Path library = Files.createTempDirectory(closed, "library")
                    .resolve(Path.of(entry).getFileName());
            classPath.add(copy(Path.of(entry), library).toString());
        }
        ProcessBuilder program = JavaProgram.of(
                        jdk, classPath.toString(), "-Djava.io.tmpdir=" + closed, Isolation.class.getName())
                .directory(closed.toFile());

        assertThat(JavaProgram.run(program, root).lines()).containsExactly("isolated true", "isolated false");
    }

    @Test
    void local_withOnlyALoopbackInterface_saysNothingAboutHardwareAddresses() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can create a network namespace");
        ProcessBuilder program =
                JavaProgram.of(JavaProgram.OWN_JDK, System.getProperty("java.class.path"), Isolation.class.getName());
        program.command().addAll(0, List.of("unshare", "--net", "sh", "-c", "ip link set lo up; exec \"$@\"", "sh"));

        assertThat(JavaProgram.run(program, root).lines()).containsExactly("isolated true", "isolated false");
    }

    @Test
    void local_homeThatCannotBeWritten_runsTasksWithoutAWarning() throws Exception {
        Path home = Files.createFile(root.resolve("file")).resolve("home"); // not even root can create it
        ProcessBuilder program = JavaProgram.of(
                JavaProgram.OWN_JDK,
                System.getProperty("java.class.path"),
                "-Duser.home=" + home,
                Isolation.class.getName());
        program.environment().put("GRIDSPACE_DIR", home.resolve(".gridspace").toString());
        program.environment().put("XDG_CACHE_HOME", home.resolve(".cache").toString());

        assertThat(JavaProgram.run(program, root).lines()).containsExactly("isolated true", "isolated false");
    }

    /** Each command changes the machine, inside a mount namespace of its own, and ends where the program's command begins. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec prlimit --cpu=86400 --as=68719476736 --nofile=2048",
                "exec env 'JAVA_TOOL_OPTIONS=-Xms1g -Xmx1g -XX:+UseG1GC'",
                "hide /usr/bin/bwrap; exec",
                "hide /usr/bin/bwrap; exec setpriv --bounding-set=-all",
                "hide /usr/bin/bwrap /usr/bin/setpriv /usr/bin/prlimit /usr/bin/setsid /bin/sh; exec",
                "hide /usr/bin/bwrap; mount -t tmpfs -o noexec,mode=1777 none ../tmp; exec"
            })
    void local_onAnUnusualMachine_runsEverydayJava(String change) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can change a mount namespace");
        Path temporary =
                Os.setMode(Files.createDirectory(Os.setMode(root, "rwxr-xr-x").resolve("tmp")), "rwxr-xr-x");
        Path project = Os.setMode(Files.createDirectory(root.resolve("project")), "rwxr-xr-x");
        Os.setMode(Files.writeString(project.resolve("data.txt"), "42"), "rw-r--r--");
        ProcessBuilder program = JavaProgram.of(
                        JavaProgram.OWN_JDK,
                        System.getProperty("java.class.path"),
                        "-Djava.io.tmpdir=" + temporary,
                        Everyday.class.getName())
                .directory(project.toFile());
        String hide = "hide() { for each; do mount --bind /dev/null $each; done; }; ";
        program.command().addAll(0, List.of("unshare", "--mount", "bash", "-c", hide + change + " \"$@\"", "bash"));

        boolean isIsolated = !change.contains("bwrap");

        List<String> lines = JavaProgram.run(program, root).lines();

        assertThat(lines)
                .contains("same as on a thread: true", "services are closed: " + isIsolated, "isolated: " + isIsolated);
        assertThat(lines)
                .filteredOn(line -> line.contains("not isolated from this machine"))
                .hasSize(isIsolated ? 0 : 1);
    }

    /** Copies a file or a tree, if it exists, and replaces symbolic links with their targets. */
    private static Path copy(Path from, Path to) throws IOException {
        if (Files.exists(from)) {
            try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
                for (Path file : files.filter(Files::exists).toList()) {
                    Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
        return to;
    }
}
