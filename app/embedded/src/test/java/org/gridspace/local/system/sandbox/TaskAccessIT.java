package org.gridspace.local.system.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.disk.Os;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.grid.LocalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the options that give the tasks of {@code Grid.local} files, variables, the network and programs. */
class TaskAccessIT {
    @TempDir
    private Path folder;

    @Test
    void readAndWrite_ofPrivateFolders_giveTasksOnlyThose() throws Exception {
        Path in = Os.setMode(Files.createDirectory(folder.resolve("in put \"1\"")), "rwx------");
        Path single = Files.writeString(folder.resolve("single.txt"), "one");
        Path other = Files.writeString(folder.resolve("other.txt"), "hidden");
        Path out = in.resolve("new/out");
        Os.setMode(Files.writeString(in.resolve("a.txt"), "text"), "rw-------");

        try (Grid grid = Grid.local(LocalOptions.builder()
                        .workers(1)
                        .read(in, single)
                        .write(out)
                        .build());
                GridExecutor pool = grid.executor(
                        "files", JobOptions.builder().failOnWarnings().build())) {
            Path written = pool.submit(() -> Files.writeString(
                            Files.createDirectories(out).resolve("b.txt"),
                            Files.readString(in.resolve("a.txt")) + Files.readString(single)))
                    .get();

            assertThat(written).hasContent("textone");
            assertThat(Files.getOwner(written)).isEqualTo(Files.getOwner(folder));
            assertThatThrownBy(pool.submit(() -> Files.writeString(in.resolve("a.txt"), "changed"))::get)
                    .hasStackTraceContaining("--write " + in);
            assertThatThrownBy(pool.submit(() -> Files.readString(other))::get)
                    .hasStackTraceContaining("--read " + folder);
            assertThat(pool.submit(() -> Files.exists(Path.of("pom.xml"))).get())
                    .as("the working directory")
                    .isEqualTo(Files.exists(Path.of("pom.xml")));
        }
    }

    @Test
    void write_ofAnotherUsersFolder_worksForRoot() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give a folder away");
        Path out = Os.setMode(Files.createDirectory(folder.resolve("volume")), "rwxr-xr-x");
        Files.setAttribute(out, "unix:uid", 4242);

        try (Grid grid = Grid.local(LocalOptions.builder().workers(1).write(out).build());
                GridExecutor pool = grid.executor("volume")) {
            assertThat(Files.getAttribute(
                            pool.submit(() -> Files.createFile(out.resolve("a")))
                                    .get(),
                            "unix:uid"))
                    .isEqualTo(0);
        }
    }

    @Test
    void local_pathsThatCannotBeGranted_areRefusedAtOnceWithTheRemedy() {
        assertThatThrownBy(() -> Grid.local(
                        LocalOptions.builder().read(folder.resolve("absent")).build()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("does not exist");
        assertThatThrownBy(() ->
                        Grid.local(LocalOptions.builder().write(Path.of("/tmp")).build()))
                .hasMessageContainingAll("cannot write to /tmp", "unconfined");
        assertThatThrownBy(LocalOptions.builder().policy(folder).unconfined()::build)
                .hasMessageContaining("policy file");
    }

    private static List<Object> useEverything(Path file, int port) throws Exception {
        Files.writeString(file, "text");
        int exitCode = new ProcessBuilder("gzip", "-f", file.toString())
                .inheritIO()
                .start()
                .waitFor();
        new ProcessBuilder("sh", "-c", "cat; echo")
                .inheritIO()
                .redirectInput(new File("/dev/null"))
                .start()
                .waitFor();
        try (var socket = new Socket("localhost", port)) {
            return List.of(
                    exitCode,
                    Files.deleteIfExists(Path.of(file + ".gz")),
                    socket.isConnected(),
                    System.getenv("PATH"),
                    Stream.of("user.name", "user.home", "user.dir", "java.io.tmpdir")
                            .map(System::getProperty)
                            .toList(),
                    catchThrowable(new ProcessBuilder("gridspace-no-such-program")::start)
                            .getClass());
        }
    }

    @Test
    void unconfined_filesEnvironmentNetworkAndPrograms_areThoseOfAThread() throws Exception {
        Path file = folder.resolve("a.txt");
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                Grid grid = Grid.local(
                        LocalOptions.builder().workers(1).unconfined().build());
                GridExecutor pool = grid.executor(
                        "free", JobOptions.builder().failOnWarnings().build())) {
            int port = server.getLocalPort();

            assertThat(pool.submit(() -> useEverything(file, port)).get()).isEqualTo(useEverything(file, port));
            assertThatThrownBy(pool.submit(() -> new ProcessBuilder("gridspace-no-such-program")
                            .start()
                            .waitFor())::get)
                    .cause()
                    .isExactlyInstanceOf(IOException.class);
        }
    }

    @Test
    void memory_arrayThatFillsMostOfIt_fits() throws Exception {
        try (Grid grid = Grid.local(
                        LocalOptions.builder().workers(1).memory("256m").build());
                GridExecutor pool = grid.executor("array")) {
            assertThat(pool.submit(() -> new byte[240 << 20].length).get()).isEqualTo(240 << 20);
            assertThatThrownBy(pool.submit(() -> new byte[257 << 20].length)::get)
                    .hasMessageContaining("memory");
        }
    }
}
