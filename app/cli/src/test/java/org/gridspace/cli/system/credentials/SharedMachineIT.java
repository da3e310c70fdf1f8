package org.gridspace.cli.system.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Unpacked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what two Unix users of one machine can get from each other's grids. The machine is a network namespace. */
class SharedMachineIT {
    private static final int OWNER = 61_001;
    private static final int NEIGHBOUR = 61_002;

    /** Runs a task, prints how a client greets its space, waits for Enter, and runs another task. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    private static final String PROGRAM = """
            import org.gridspace.grid.*;
            import org.gridspace.wire.*;

            public class Sum {
                public static void main(String[] args) throws Exception {
                    try (Grid grid = args[0].equals("local") ? Grid.local(1) : Grid.connect();
                            GridExecutor pool = grid.executor("sum")) {
                        int first = pool.submit(() -> 100).get();
                        var out = new WireWriter(64);
                        ClientPreface.current().write(out);
                        ClientPreface.writeSpace(((org.gridspace.client.RemoteSpace) grid.space()).address().spaceId(), out);
                        System.out.println("greeting " + java.util.HexFormat.of().withPrefix("\\\\x").formatHex(out.toByteArray()));
                        System.in.read();
                        System.out.println("sum " + (first + pool.submit(() -> 10).get()));
                    }
                }
            }
            """;

    /** Runs a task that fails in a process with a debugger port, and waits for Enter. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    private static final String DEBUGGED = """
            import org.gridspace.grid.*;

            public class Debugged {
                public static void main(String[] args) throws Exception {
                    String agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=5005";
                    int zero = args.length;
                    try (Grid grid = Grid.local(LocalOptions.builder().jvmOptions(agent).build());
                            GridExecutor pool = grid.executor("debugged")) {
                        try {
                            pool.submit(() -> 1 / zero).get();
                        } catch (java.util.concurrent.ExecutionException e) {
                            System.out.println("failed");
                        }
                        System.in.read();
                    }
                }
            }
            """;

    /** The first bytes of HTTP, of Jini's unicast discovery and of its remote calls, as {@code printf} takes them. */
    private static final List<String> GREETINGS =
            List.of("GET /peers HTTP/1.0\\r\\n\\r\\n", "\\x00\\x00\\x00\\x01", "Jmux\\x01\\x00\\x80\\x00");

    /** Succeeds if a port closes a connection over which nothing was sent. */
    private static final String AWAIT_CLOSE = "timeout 3 bash -c 'cat < /dev/tcp/127.0.0.1/%d'";

    private final List<Launched> started = new ArrayList<>();

    @TempDir
    private Path folder;

    private Launched namespace;
    private List<String> machine;

    @BeforeEach
    void createMachine() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can act as two users");
        Unpacked.into(folder);
        Files.writeString(folder.resolve("Sum.java"), PROGRAM);
        namespace = Launched.shell(
                List.of("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"),
                """
                set -e
                cd %s
                ip link set lo up
                for user in %d %d; do install -d -m 755 -o $user home$user; done
                echo READY machine
                cat; exit # the shell stays, to reap orphans
                """.formatted(folder, OWNER, NEIGHBOUR));
        started.add(namespace);
        namespace.awaitReady();
        machine = List.of(
                "nsenter",
                "--net",
                "--mount",
                "--pid",
                "--target",
                Long.toString(
                        namespace.process().children().findFirst().orElseThrow().pid()));
    }

    @AfterEach
    void stop() throws Exception {
        try {
            if (namespace != null) { // its end kills all processes in it, including detached ones
                namespace.process().getOutputStream().close();
                namespace.awaitExit(Launched.LONGEST);
            }
        } finally {
            started.forEach(Launched::close);
        }
    }

    private Launched as(int user, String script) {
        var prefix = new ArrayList<>(machine);
        Path home = folder.resolve("home" + user);
        prefix.addAll(List.of(
                "setpriv",
                "--reuid=" + user,
                "--regid=" + user,
                "--clear-groups",
                "env",
                "-i",
                "-C",
                home.toString(),
                "HOME=" + home,
                "JAVA_HOME=" + System.getProperty("java.home"),
                "PATH=" + folder.resolve("bin") + ":/usr/bin:/bin"));
        Launched launched = Launched.shell(prefix, "umask 022; " + script);
        started.add(launched);
        return launched;
    }

    private static List<String> outputOf(Launched command) throws InterruptedException {
        assertThat(command.awaitExit(Launched.LONGEST)).as("%s", command.err()).isZero();
        return command.out();
    }

    /** Returns the rows of the machine's tables of sockets, split into columns. */
    private List<String[]> sockets(String... tables) throws IOException {
        var rows = new ArrayList<String[]>();
        for (String table : tables) {
            Files.readAllLines(Path.of("/proc", machine.get(machine.size() - 1), "net", table)).stream()
                    .skip(1)
                    .forEach(row -> rows.add(row.strip().split(" +")));
        }
        return rows;
    }

    private List<Integer> listeningPorts() throws IOException {
        return sockets("tcp", "tcp6").stream()
                .filter(row -> row[3].equals("0A"))
                .map(row -> Integer.parseInt(row[1].substring(row[1].indexOf(':') + 1), 16))
                .toList();
    }

    /** Returns how many of the greetings a port answers for a user. */
    private int answers(int user, int port, List<String> greetings) throws InterruptedException {
        var script = new StringBuilder();
        for (String greeting : greetings) {
            script.append("timeout 5 bash -c 'exec 3<> /dev/tcp/127.0.0.1/%d; printf \"%s\" >&3; head -c 1 <&3' &\n"
                    .formatted(port, greeting));
        }
        return Integer.parseInt(
                outputOf(as(user, "{ " + script + "wait; } | wc -c")).get(0).strip());
    }

    private static String finish(Launched program) throws Exception {
        program.awaitOut("greeting ");
        program.process().getOutputStream().close();
        return outputOf(program).get(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"../Sum.java local", "../Sum.java connect", "--data queue ../Sum.java connect"})
    void ownGrid_everyListeningSocket_answersOnlyItsUser(String words) throws Exception {
        Launched program = as(OWNER, "exec gridspace run --console --connect-timeout 5s " + words);
        program.awaitOut("greeting ");
        List<String> greetings = Stream.concat(
                        GREETINGS.stream(), Stream.of(program.out().get(0).substring("greeting ".length())))
                .toList();

        List<Integer> ports = listeningPorts();

        assertThat(ports).hasSizeGreaterThanOrEqualTo(words.endsWith("local") ? 2 : 3);
        for (int port : ports) {
            assertThat(answers(NEIGHBOUR, port, greetings))
                    .as("answers of port %d to another user", port)
                    .isZero();
            outputOf(as(NEIGHBOUR, AWAIT_CLOSE.formatted(port)));
            assertThat(answers(OWNER, port, greetings))
                    .as("answers of port %d to its user", port)
                    .isPositive();
        }
        assertThat(sockets("udp", "udp6")).isEmpty();
        assertThat(finish(program)).isEqualTo("sum 110");
    }

    @Test
    void debuggerPort_ofAGridAndOfAReplay_answersOnlyItsUser() throws Exception {
        Files.writeString(folder.resolve("Debugged.java"), DEBUGGED);
        Launched program = as(OWNER, "exec gridspace run ../Debugged.java");
        program.awaitOut("failed");
        requirePrivateDebuggerPort();
        program.process().getOutputStream().close();
        outputOf(program);

        Launched replay =
                as(OWNER, "exec gridspace replay --debug $(gridspace replay | grep -om1 '^[0-9a-f]*/[0-9]*') 2>&1");
        await().atMost(Launched.LONGEST)
                .until(() -> sockets("tcp", "tcp6").stream()
                        .anyMatch(row -> row[1].endsWith(":138D") && row[3].equals("0A")));
        requirePrivateDebuggerPort();

        assertThat(replay.awaitExit(Launched.LONGEST)).isEqualTo(1);
        assertThat(replay.out()).anyMatch(line -> line.contains("ArithmeticException"));
    }

    private void requirePrivateDebuggerPort() throws InterruptedException {
        assertThat(answers(NEIGHBOUR, 5005, List.of("JDWP-Handshake"))).isZero();
        assertThat(answers(OWNER, 5005, List.of("JDWP-Handshake"))).isEqualTo(1);
    }

    @Test
    void standingGrid_withoutCredentials_givesAnotherUserNothing() throws Exception {
        String tracker = " --tracker 127.0.0.1:4160";
        for (String service :
                List.of("tracker", "space s --replicas 1 --console 8470" + tracker, "worker --slots 1" + tracker)) {
            as(OWNER, "exec gridspace " + service).awaitReady();
        }
        outputOf(as(OWNER, "exec gridspace write s Salary cents=long:990" + tracker));
        String fetch =
                "bash -c 'exec 3<> /dev/tcp/127.0.0.1/8470; printf \"GET %s HTTP/1.0\\r\\nHost: 127.0.0.1:8470\\r\\n\\r\\n\" >&3; head -1 <&3'";

        Launched read = as(NEIGHBOUR, "exec gridspace read s Salary" + tracker);

        assertThat(read.awaitExit(Launched.LONGEST)).isEqualTo(6);
        assertThat(String.join("\n", read.err())).contains("another user", "keys init", "--insecure-network");
        for (String path : List.of("/api/spaces/s", "/metrics")) {
            assertThat(outputOf(as(NEIGHBOUR, fetch.formatted(path))).get(0)).contains(" 403 ");
            assertThat(outputOf(as(OWNER, fetch.formatted(path))).get(0)).contains(" 200 ");
        }
        assertThat(listeningPorts()).hasSizeGreaterThan(4);
        for (int port : listeningPorts()) {
            if (port != 8470) {
                assertThat(outputOf(as(NEIGHBOUR, AWAIT_CLOSE.formatted(port))))
                        .as("port %d", port)
                        .isEmpty();
            }
        }
    }

    @Test
    void run_insecureTrackerOfAnotherUser_isJoinedOnlyByItsAddress() throws Exception {
        Launched tracker = as(NEIGHBOUR, "exec gridspace tracker --insecure-network");
        Launched worker = as(NEIGHBOUR, "exec gridspace worker --slots 1 --insecure-network");
        tracker.awaitReady();
        worker.awaitReady();

        Launched unasked = as(OWNER, "exec gridspace run --connect-timeout 5s ../Sum.java connect");
        assertThat(finish(unasked)).isEqualTo("sum 110");
        Launched asked = as(OWNER, "exec gridspace workers --tracker 127.0.0.1:4160");
        Launched own = as(NEIGHBOUR, "exec gridspace workers");

        assertThat(String.join("\n", unasked.err()))
                .containsOnlyOnce("127.0.0.1:4160, which belongs to another user")
                .contains("Starting a temporary grid");
        assertThat(outputOf(asked)).anyMatch(line -> line.contains(" idle "));
        assertThat(outputOf(own)).anyMatch(line -> line.contains(" idle "));
    }

    @Test
    void storedFiles_withTheUsualUmask_areClosedToOthers() throws Exception {
        outputOf(as(OWNER, "gridspace run --detach ../Sum.java local"));
        Launched tracker = as(OWNER, "exec gridspace tracker --data registrations");
        Launched space = as(OWNER, "exec gridspace space s --tracker 127.0.0.1 --data data");
        Launched open = as(OWNER, "mkdir open; exec gridspace space t --tracker 127.0.0.1 --data open");
        tracker.awaitReady();
        space.awaitReady();
        open.awaitReady();
        assertThat(outputOf(as(OWNER, "exec gridspace logs --follow Sum.java"))).contains("sum 110");

        assertThat(outputOf(as(NEIGHBOUR, "find ../home" + OWNER + " -type f -readable ! -path '*/.cache/*' || true")))
                .isEmpty();
        assertThat(String.join("\n", space.err())).doesNotContain("chmod");
        assertThat(outputOf(as(OWNER, "stat -c %a open"))).containsExactly("700");
    }
}
