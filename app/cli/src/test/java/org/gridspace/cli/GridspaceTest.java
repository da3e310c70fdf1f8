package org.gridspace.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.gridspace.common.SourceCommit;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.server.engine.command.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class GridspaceTest {
    private static final String NOBODY = "--tracker=127.0.0.1:1";

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node",
                "tracker",
                "space",
                "worker",
                "demo",
                "run",
                "new",
                "peers",
                "doctor",
                "replicas",
                "ls",
                "read",
                "take",
                "write",
                "console",
                "dead",
                "why",
                "history",
                "stats",
                "transactions",
                "jobs",
                "workers",
                "shares",
                "logs",
                "stack",
                "report",
                "cancel",
                "watch",
                "count",
                "remove",
                "queues",
                "policy",
                "bench",
                "verify",
                "completion",
                "help"
            })
    void help_ofEveryCommand_isShownAndListed(String command) {
        Ran help = Ran.gridspace(command, "--help");
        assertThat(help.exitCode()).isZero();
        assertThat(help.out()).contains("Usage: gridspace " + command);
        assertThat(help.err()).isEmpty();
        assertThat(Ran.gridspace("help", command).out()).isEqualTo(help.out());
        assertThat(Ran.gridspace("help").out()).containsPattern("\\n  " + command + " +[A-Z]");
    }

    @Test
    void execute_commandThatDoesNotExist_isUnknown() {
        String command = "produce";
        Ran ran = Ran.gridspace(command);
        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.err()).startsWith("gridspace: unknown command '" + command + "'");
        assertThat(Ran.gridspace("--help").out()).doesNotContainPattern("\\n  " + command + " ");
    }

    @Test
    void version_always_isShown() {
        Ran ran = Ran.gridspace("--version");
        assertThat(ran.exitCode()).isZero();
        assertThat(ran.out())
                .startsWith("gridspace ")
                .contains("Java " + Runtime.version().feature());
    }

    @Test
    void version_afterACommand_isShownToo() {
        for (String line : List.of("queues", "keys", "keys init", "policy", "completion", "help")) {
            assertThat(Ran.gridspace((line + " -V").split(" ")).out())
                    .as(line)
                    .isEqualTo(Ran.gridspace("--version").out());
        }
    }

    @Test
    void version_featureLevel_followsTheLinesThatScriptsRead() {
        assertThat(Ran.gridspace("--version").out().lines().skip(1))
                .containsExactly(
                        "Java " + Runtime.version(),
                        "Feature level " + FeatureLevel.NEWEST,
                        "Commit " + SourceCommit.describe());
    }

    static Stream<Arguments> misuses() {
        return Stream.of(
                Arguments.of("", "gridspace: missing command; run `gridspace help` for a list"),
                Arguments.of("frobnicate", "gridspace: unknown command 'frobnicate'; run `gridspace help` for a list"),
                Arguments.of("spaec render", "gridspace: unknown command 'spaec'; did you mean 'space'?"),
                Arguments.of("help spaec", "gridspace help: unknown command 'spaec'; did you mean 'space'?"),
                Arguments.of("--jsn", "gridspace: unknown option '--jsn'; see `gridspace --help`"),
                Arguments.of("ls --jsn", "gridspace ls: unknown option '--jsn'; did you mean '--json'?"));
    }

    static Stream<Arguments> misusesOfServices() {
        return Stream.of(
                Arguments.of(
                        "space --prot=1 render", "gridspace space: unknown option '--prot'; did you mean '--port'?"),
                Arguments.of("space", "gridspace space: missing NAME; see `gridspace space --help`"),
                Arguments.of("space a b", "gridspace space: unexpected argument 'b'; see `gridspace space --help`"),
                Arguments.of(
                        "space a --port 65536",
                        "gridspace space: --port 65536: must be between 0 (any free port) and 65535"),
                Arguments.of("space a --port x", "gridspace space: --port: 'x' is not an integer"),
                Arguments.of(
                        "space a --data d --durability memory",
                        "gridspace space: --durability memory cannot be combined with --data d; remove one of them"),
                Arguments.of(
                        "space a --durability memory --accept-loss",
                        "gridspace space: --durability memory cannot be combined with --accept-loss; remove one of them"),
                Arguments.of(
                        "space a --durability x", "gridspace space: --durability x: must be memory, async or fsync"),
                Arguments.of("space a --replicas 3", "gridspace space: --replicas 3 requires --data DIR"),
                Arguments.of("space a --replicas 0", "gridspace space: --replicas 0: must be 1, 3, 5 or 7"),
                Arguments.of("space a --data d --replicas 2", "gridspace space: --replicas 2: must be 1, 3, 5 or 7"),
                Arguments.of(
                        "worker --policy", "gridspace worker: missing --policy FILE; see `gridspace worker --help`"),
                Arguments.of(
                        "worker --policy p --slots 0", "gridspace worker: a worker must have 1 to 512 slots, not 0"),
                Arguments.of(
                        "worker --policy p --idle-after 5m",
                        "gridspace worker: --idle-after and --idle-load require --when idle"),
                Arguments.of(
                        "worker --policy p --when never", "gridspace worker: --when never: must be always or idle"),
                Arguments.of(
                        "worker --policy p --sandbox x",
                        "gridspace worker: --sandbox x: must be one of auto, full, os, process"));
    }

    static Stream<Arguments> misusesOfTheRest() {
        return Stream.of(
                Arguments.of("policy", "gridspace policy: missing subcommand; run `gridspace policy explain`"),
                Arguments.of(
                        "policy explian x", "gridspace policy: unknown command 'explian'; available commands: explain"),
                Arguments.of(
                        "ls --connect-timeout 9", "gridspace ls: --connect-timeout: '9' has no unit; use 9s or 9ms"),
                Arguments.of("completion csh", "gridspace completion: unsupported shell 'csh'; use bash, zsh or fish"),
                Arguments.of(
                        "policy explain p --level x",
                        "gridspace policy explain: --level x: must be one of full, os, process"),
                Arguments.of("bench keyd", "gridspace bench: unknown row keyd; did you mean keyed?"),
                Arguments.of("bench --rounds 0", "gridspace bench: --rounds 0: must be between 1 and 100"),
                Arguments.of("bench --max-entries 0", "gridspace bench: --max-entries 0: must be at least 1"),
                Arguments.of(
                        "bench --without blitz",
                        "gridspace bench: --without blitz: must be one of outrigger, redis, beanstalkd,"
                                + " nats, tcp, gridspace, local, remote, watched, threads, hazelcast, ignite, dask, ray"),
                Arguments.of(
                        "bench backlog --backlog 1k", "gridspace bench: --backlog 1k: must be between 1m and 1000g"),
                Arguments.of("bench scale --nodes 1", "gridspace bench: --nodes 1: must be between 2 and 4000"),
                Arguments.of(
                        "bench --nodes 50",
                        "gridspace bench: --nodes requires a scale row, as in `gridspace bench scale --nodes 50`"),
                Arguments.of("bench scale --tasks 0", "gridspace bench: --tasks 0: must be between 1 and 100000"),
                Arguments.of(
                        "bench trivial --tasks 5",
                        "gridspace bench: --tasks requires the row scale-large; for the task rows, use --size"),
                Arguments.of("bench --size 0", "gridspace bench: --size 0.0: must be greater than 0 and at most 100"),
                Arguments.of("read a", "gridspace read: missing CLASS; see `gridspace read --help`"),
                Arguments.of("read a C x", "gridspace read: 'x' is not of the form field=value or field=type:value"),
                Arguments.of(
                        "write a C x>5",
                        "gridspace write: field 'x' of a new entry needs a value after =, not a comparison"),
                Arguments.of(
                        "take a C x=int:5 x=int:6",
                        "gridspace take: field 'x' is specified more than once; specify it once"),
                Arguments.of("read a C --timeout -1", "gridspace read: --timeout -1: must not be negative"),
                Arguments.of("write a C --lease 0", "gridspace write: --lease 0: must be at least 1 ms"),
                Arguments.of("new", "gridspace new: missing DIR; see `gridspace new --help`"),
                Arguments.of("new /", "gridspace new: / is not empty; choose another name"),
                Arguments.of("new pom.xml", "gridspace new: pom.xml is a file; choose another name"),
                Arguments.of(
                        "demo dance",
                        "gridspace demo: unknown example 'dance'; available examples: drift, film, kmeans, life, nbody, orders, primes, raytracer, textstats, thumbnails"),
                Arguments.of("demo raytracr", "gridspace demo: unknown example 'raytracr'; did you mean 'raytracer'?"),
                Arguments.of("demo --workers 0", "gridspace demo: --workers 0: must be at least 1"),
                Arguments.of("run", "gridspace run: missing PROGRAM; see `gridspace run --help`"),
                Arguments.of(
                        "run src",
                        "gridspace run: src is a directory; specify a jar or the source file with the main method (the other source files are found automatically)"),
                Arguments.of(
                        "ls --tracker [::1",
                        "gridspace ls: --tracker: Expected HOST:PORT, but got '[::1'; put an IPv6 address in brackets, as in [::1]:4160"),
                Arguments.of(
                        "ls --tracker a/b",
                        "gridspace ls: --tracker: Invalid host: 'a/b'; use a host name or an IP address, without a scheme or path"));
    }

    @ParameterizedTest
    @MethodSource({"misuses", "misusesOfServices", "misusesOfTheRest"})
    void execute_misuse_isOneLineAndTwo(String line, String expected) {
        Ran ran = Ran.gridspace(line.isEmpty() ? new String[0] : line.split(" "));
        assertThat(ran.errorLines()).containsExactly(expected);
        assertThat(ran.exitCode()).isEqualTo(2);
        assertThat(ran.out()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tracker", "space a", "ls", "run primes"})
    void execute_wideAddressWithoutInsecureNetwork_isRefused(String line) {
        Ran ran = Ran.gridspace((line + " --host 0.0.0.0").split(" "));
        assertThat(ran.errorLines()).hasSize(1);
        assertThat(ran.err())
                .startsWith("gridspace " + line.split(" ")[0] + ": ")
                .contains("0.0.0.0", "--insecure-network");
        assertThat(ran.exitCode()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ls", "peers", "read a C", "take a C", "write a C", "run primes"})
    void execute_unreachableTracker_givesUpAfterFiveSeconds(String line) {
        long start = System.nanoTime();
        Ran ran = Ran.gridspace((line + " " + NOBODY).split(" "));
        long millis = (System.nanoTime() - start) / 1_000_000;
        // The message has the measured time, which includes any pause of the JVM.
        List<String> messages = LongStream.rangeClosed(5, Math.round(millis / 1000.0))
                .mapToObj(seconds ->
                        "gridspace " + line.split(" ")[0] + ": no tracker answers at 127.0.0.1:1; gave up after "
                                + seconds + " s; run `gridspace doctor` to find the cause")
                .toList();
        assertThat(ran.errorLines()).singleElement().isIn(messages);
        assertThat(WaitLimit.standard().absent()).hasSeconds(5);
        assertThat(ran.exitCode()).isEqualTo(4);
        assertThat(millis).isBetween(4_900L, 10_000L);
    }

    @Test
    void worker_bareNameOfABundledPolicy_saysWhereItIs() {
        assertThat(Ran.gridspace("worker", "--policy", "programs.policy").err().toString())
                .contains("in the directory policy");
    }

    @Test
    void worker_missingPolicyFile_endsWithThree() {
        Ran ran = Ran.gridspace("worker", NOBODY, "--policy", "/nowhere/strict.policy");
        assertThat(ran.errorLines())
                .containsExactly("gridspace worker: policy file not found: /nowhere/strict.policy; check the path");
        assertThat(ran.exitCode()).isEqualTo(3);
    }

    @Test
    void worker_policyWithASyntaxError_namesTheLine() throws IOException {
        Path policy = Files.writeString(folder.resolve("broken.policy"), "grant {\n    permission ;\n};\n");
        Ran ran = Ran.gridspace("worker", NOBODY, "--policy", policy.toString());
        assertThat(ran.errorLines()).hasSize(1);
        assertThat(ran.err()).startsWith("gridspace worker: " + policy).contains("2");
        assertThat(ran.exitCode()).isEqualTo(3);
    }

    @Test
    void space_portInUse_endsWithFive() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Ran ran = Ran.gridspace(
                    "space", "render", "--durability=memory", NOBODY, "--port", "" + taken.getLocalPort());
            assertThat(ran.errorLines()).hasSize(1);
            assertThat(ran.err())
                    .startsWith("gridspace space: ")
                    .contains("(now --port " + taken.getLocalPort())
                    .containsOnlyOnce("choose another port");
            assertThat(ran.exitCode()).isEqualTo(5);
        }
    }

    @Test
    void tracker_portInUse_endsWithFive() throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Ran ran = Ran.gridspace("tracker", "--http", "0", "--port", "" + taken.getLocalPort());
            assertThat(ran.errorLines()).hasSize(1);
            assertThat(ran.err())
                    .startsWith("gridspace tracker: ")
                    .contains("(now --port " + taken.getLocalPort())
                    .containsOnlyOnce("choose another port");
            assertThat(ran.exitCode()).isEqualTo(5);
        }
    }

    @Test
    void execute_failureWithVerbose_addsTheStackTrace() {
        Ran ran = Ran.gridspace("worker", NOBODY, "--policy", "/nowhere/strict.policy", "--verbose");
        assertThat(ran.errorLines())
                .startsWith("gridspace worker: policy file not found: /nowhere/strict.policy; check the path");
        assertThat(ran.err()).contains("\tat org.gridspace.cli.command.service.WorkerCommand.call");
    }
}
