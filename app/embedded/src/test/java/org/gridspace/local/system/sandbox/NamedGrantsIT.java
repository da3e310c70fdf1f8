package org.gridspace.local.system.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.gridspace.failure.GridException;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.LocalOptions;
import org.gridspace.local.system.JavaProgram;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the grants of {@code Grid.local} are enforced as they were named, or the grid does not start. */
class NamedGrantsIT {

    private static final String LOOPBACK = "127.0.0.1";

    @TempDir
    private Path root;

    @BeforeEach
    void requireBubblewrap() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/bwrap")), "bubblewrap is not installed");
    }

    private static List<IntFunction<GridCallable<Object>>> connections() {
        return List.of(
                port -> () -> {
                    new Socket(LOOPBACK, port).close();
                    return "connected";
                },
                port -> () -> {
                    SocketChannel.open(new InetSocketAddress("localhost", port)).close();
                    return "connected";
                },
                port -> () -> {
                    try (var channel = AsynchronousSocketChannel.open()) {
                        channel.connect(new InetSocketAddress(LOOPBACK, port)).get();
                    }
                    return "connected";
                });
    }

    @Test
    void network_onePortOfAHost_opensNoOtherPort() throws Exception {
        try (var granted = new ServerSocket(0, 9, InetAddress.getByName(LOOPBACK));
                var other = new ServerSocket(0, 9, InetAddress.getByName(LOOPBACK));
                Grid grid = Grid.local(LocalOptions.builder()
                        .workers(1)
                        .network(LOOPBACK + ":" + granted.getLocalPort())
                        .build());
                GridExecutor pool = grid.executor("ports")) {
            int closed = other.getLocalPort();

            for (IntFunction<GridCallable<Object>> connection : connections()) {
                assertThat(pool.submit(connection.apply(granted.getLocalPort())).get())
                        .isEqualTo("connected");
                assertThatThrownBy(pool.submit(connection.apply(closed))::get).hasStackTraceContaining("not permitted");
            }
            assertThatThrownBy(pool.submit(() -> status(closed))::get).hasStackTraceContaining("not permitted");
            assertThatThrownBy(pool.submit(
                            () -> Files.writeString(Path.of("/usr/file"), "").toString())::get)
                    .hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void network_onePortOfAHost_opensNoOtherToPrograms() throws Exception {
        try (var granted = new ServerSocket(0, 9, InetAddress.getByName(LOOPBACK));
                var other = new ServerSocket(0, 9, InetAddress.getByName(LOOPBACK));
                Grid grid = Grid.local(LocalOptions.builder()
                        .workers(1)
                        .programs()
                        .network(LOOPBACK + ":" + granted.getLocalPort())
                        .build());
                GridExecutor pool = grid.executor("programs")) {
            var addresses = Stream.of(
                    LOOPBACK + "/" + granted.getLocalPort(),
                    LOOPBACK + "/" + other.getLocalPort(),
                    "127.0.0.2/" + granted.getLocalPort());

            List<String> complaints = pool.map(addresses, address -> {
                        Process bash = new ProcessBuilder("bash", "-c", "exec 3<> /dev/tcp/" + address).start();
                        return new String(bash.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
                    })
                    .toList();

            assertThat(complaints.getFirst()).isEmpty();
            assertThat(complaints.subList(1, 3)).allMatch(complaint -> complaint.contains("not permitted"));
        }
    }

    private static int status(int port) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create("http://" + LOOPBACK + ":" + port))
                .timeout(Duration.ofSeconds(30))
                .build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }

    /** Starts a grid with the grants that its argument names, and prints the result of a task or the refusal. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    static final class Program {
        public static void main(String[] args) throws Exception {
            LocalOptions.Builder options = LocalOptions.builder().workers(1);
            switch (args[0]) {
                case "policy" ->
                    options.policy(Files.writeString(
                            Path.of("tasks.policy"),
                            "grant { permission org.gridspace.policy.SandboxPermission \"everythingInside\"; };"));
                default -> options.read(Path.of("/usr/share"));
            }
            try (Grid grid = Grid.local(options.build());
                    GridExecutor pool = grid.executor("grants")) {
                System.out.println("result " + pool.submit(() -> 6 * 7).get());
            } catch (ExecutionException
                    | GridException
                    | RejectedExecutionException e) { // the worker may refuse before submit
                System.out.println("refused " + e);
            }
        }
    }

    private String run(String grants, String property) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can change a mount namespace");
        ProcessBuilder program = JavaProgram.of(
                        JavaProgram.OWN_JDK,
                        System.getProperty("java.class.path"),
                        "-D" + property,
                        Program.class.getName(),
                        grants)
                .directory(root.toFile());
        String change = "mount --bind /dev/null /usr/bin/bwrap; ";
        program.command().addAll(0, List.of("unshare", "--mount", "bash", "-c", change + "exec \"$@\"", "bash"));
        return String.join("\n", JavaProgram.run(program, root).lines());
    }

    @ParameterizedTest
    @CsvSource({"policy, bubblewrap, process", "read, all files, process"})
    void local_grantsThatCannotBeEnforced_startsOnlyAtANamedLevel(String grants, String reason, String level)
            throws Exception {
        String property = "gridspace.sandbox.level=" + level;

        assertThat(run(grants, "unused"))
                .contains("refused", reason, "-D" + property)
                .doesNotContain("result 42");
        assertThat(run(grants, property)).contains("result 42");
    }
}
