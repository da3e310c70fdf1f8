package org.gridspace.cli.system.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.gridspace.admin.space.SingleSpaceDirectory;
import org.gridspace.cli.system.HandmadeGrid;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.server.host.SpaceHost;
import org.gridspace.server.host.SpaceHostConfig;
import org.gridspace.testkit.PortReservations;
import org.gridspace.testkit.ShortLivedJvm;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.vocabulary.HostPort;
import org.gridspace.webui.GridSpaceDirectory;
import org.gridspace.webui.http.ConsoleServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the console of {@code Grid.local}, {@code Grid.inProcess}, {@code gridspace run} and {@code gridspace demo}. */
class LocalConsoleIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String STAY = "-Dgridspace.console.stay=true";
    private static final String STAYS = "The web console stays open until you press Enter";

    /** Runs one task, which with the argument "endless" ends only when it is cancelled. */
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    private static final String PROGRAM = """
            import java.util.concurrent.*;
            import org.gridspace.grid.*;

            public class Watched {
                public static void main(String[] args) throws Exception {
                    boolean isEndless = args[1].equals("endless");
                    try (Grid grid = switch (args[0]) {
                                case "local" -> Grid.local(1);
                                case "option" -> Grid.local(LocalOptions.builder().workers(1).console(0).build());
                                case "connect" -> Grid.connect();
                                default -> Grid.inProcess();
                            };
                            var pool = grid.executor("watched")) {
                        System.out.println(pool.submit(() -> new Semaphore(isEndless ? 0 : 1).tryAcquire(1, TimeUnit.HOURS)).get());
                    } catch (CancellationException | ExecutionException e) {
                        System.out.println("cancelled");
                    }
                    System.out.println("closed");
                }
            }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeProgram() throws IOException {
        Files.writeString(folder.resolve("Watched.java"), PROGRAM);
    }

    private Launched gridspace(String line, String... jvmOptions) {
        return Launched.gridspaceIn(folder, List.of(jvmOptions), line.split(" "));
    }

    private static void pressEnter(Launched program) throws IOException {
        program.process().getOutputStream().write('\n');
        program.process().getOutputStream().flush();
    }

    private static void assertShowsAndCancels(ConsoleClient console, Launched program) throws Exception {
        JsonNode job = console.awaitFirst("jobs", first -> first.path("running").asInt() == 1);
        assertThat(job.path("name").asText()).isEqualTo("watched");
        assertThat(job.at("/verdict/level").asText()).as("%s", job).isEqualTo("ok");
        console.awaitFirst("workers", first -> first.path("slots").asInt() > 0);
        List<ProcessHandle> processes = program.descendants();

        String cancel = "/api/jobs/" + job.path("job").asText() + "/cancel";
        Throwable lost = catchThrowable(() -> console.post(cancel, "{}")); // the program may end before it answers
        assertThat(lost == null || lost instanceof IOException).as("%s", lost).isTrue();

        assertThat(program.awaitExit(PATIENCE)).as("%s", program.err()).isZero();
        assertThat(program.out()).containsExactly("cancelled", "closed");
        await().atMost(PATIENCE).until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    void run_localGrid_needsTheKeyShowsTheJobAndLeavesNothing() throws Exception {
        int port = PortReservations.reserve();
        try (Launched run =
                gridspace("run --console Watched.java local endless", "-Dgridspace.console=" + port, STAY)) {
            ConsoleClient console = ConsoleClient.printedBy(run);
            assertThat(console.link().getAuthority()).isEqualTo("127.0.0.1:" + port);
            for (String path : List.of("/api/jobs", "/api/workers", "/api/spaces/local", "/api/live", "/metrics")) {
                assertThat(console.get(path).statusCode()).as(path).isEqualTo(403);
            }
            pressEnter(run);

            assertShowsAndCancels(console.logIn(), run);

            console.assertPortIsClosed();
        }
    }

    @Test
    @SuppressWarnings("checkstyle:RegexpSinglelineJava") // the test reads the output
    void run_consoleAfterTheProgram_isStillAnArgumentOfTheProgram() throws Exception {
        Files.writeString(
                folder.resolve("Echo.java"),
                "class Echo { public static void main(String[] all) { System.out.println(String.join(\"|\", all)); } }");
        try (Launched run = gridspace("run Echo.java --console a --console=plain b")) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.out()).containsExactly("--console|a|--console=plain|b");
            assertThat(run.err()).singleElement().asString().endsWith("put it before Echo.java");
        }
    }

    @Test
    void run_runningGridWithoutAConsole_servesOneAndDoesNotHoldAScript() throws Exception {
        try (var grid = new HandmadeGrid(folder, 1);
                Launched run =
                        gridspace("run --console Watched.java connect short --tracker " + grid.trackerAddress());
                Launched staying = gridspace(
                        "run --console primes --limit 1000 --space render --tracker " + grid.trackerAddress(), STAY)) {
            assertThat(run.awaitExit(PATIENCE)).as("%s", run.err()).isZero();
            assertThat(run.err()).singleElement().asString().startsWith("Web console: http://127.0.0.1:");

            staying.awaitErr(STAYS);
            ConsoleClient console = ConsoleClient.printedBy(staying).logIn();
            console.awaitFirst("workers", first -> first.path("slots").asInt() == 1);
            await().atMost(PATIENCE).until(() -> console.get("/api/jobs").body().contains("\"primes\""));
            pressEnter(staying);
            assertThat(staying.awaitExit(PATIENCE)).isZero();
        }
    }

    @Test
    @SuppressWarnings("try") // the console of the other space is only held, never referenced
    void run_securedGridWithConsoles_logsInToTheOneThatShowsItsSpace() throws Exception {
        var keys = new KeyFolders(folder);
        keys.found();
        Identity admin = Identity.load(folder.resolve("admin"));
        String here = GridNetwork.LOOPBACK;
        try (var tracker = TrackerServer.start(
                new TrackerConfig(here, 0, 0, null, List.of("lab"), false, admin), keys.authority())) {
            GridNetwork network = GridNetwork.loopback(admin, tracker.address());
            keys.join(
                    "ada",
                    Set.of(Role.USER),
                    new HostPort(here, tracker.address().port()));
            var other = new SpaceAddress(here, PortReservations.reserve(), UUID.randomUUID(), "other");
            try (var host = SpaceHost.start(new SpaceHostConfig("render", network, 0));
                    var ofGrid = ConsoleServer.start(here, 0, new GridSpaceDirectory(network), admin);
                    var ofOther = ConsoleServer.start(
                            here, 0, new SingleSpaceDirectory(other, admin, new GridSpaceDirectory(network)), admin);
                    var discovery = GridDiscovery.open(network)) {
                assertThat(host.awaitRegistered(PATIENCE)).isTrue();
                await().atMost(PATIENCE)
                        .until(() -> discovery.members().stream()
                                        .filter(member -> member.info().kind().equals(MemberInfo.CONSOLE))
                                        .count()
                                == 2);
                try (Launched run = Launched.asMember(
                        folder.resolve("ada"), List.of(), "run", "--console", "--space", "render", "primes")) {
                    ConsoleClient console = ConsoleClient.printedBy(run).logIn();

                    assertThat(console.link().getPort()).isEqualTo(ofGrid.uri().getPort());
                    console.awaitFirst(
                            "jobs", first -> first.path("name").asText().equals("primes"));
                }
            }
        }
    }

    @Test
    void inProcess_portInUse_servesOnAnotherPort() throws Exception {
        try (var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                Launched run = gridspace(
                        "run Watched.java threads endless", "-Dgridspace.console=" + taken.getLocalPort(), STAY)) {
            ConsoleClient console = ConsoleClient.printedBy(run);
            assertThat(console.link().getPort()).isNotEqualTo(taken.getLocalPort());
            pressEnter(run);

            assertShowsAndCancels(console.logIn(), run);
        }
    }

    /** Returns the command that runs the program with the libraries that a Maven project gets. */
    private String javaCommand(String arguments) throws IOException {
        String classPath;
        try (Stream<Path> jars = Files.list(Launched.DIST.resolve("lib"))) {
            classPath = jars.filter(
                            jar -> jar.getFileName().toString().matches("(?!ratis|log4j|slf4j|gridspace-cli-).*jar"))
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
        String[] compile = {
            "-proc:none", "-cp", classPath, folder.resolve("Watched.java").toString()
        };
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, compile))
                .isZero();
        List<String> options = List.of(
                "-Dgridspace.sandbox.image=" + Launched.DIST.resolve("runtime-image"),
                "-cp",
                folder + File.pathSeparator + classPath);
        return Stream.concat(ShortLivedJvm.command().stream(), options.stream())
                .map(word -> "'" + word + "'")
                .collect(Collectors.joining(" ", "exec ", " " + arguments));
    }

    @ParameterizedTest
    @CsvSource({"Watched option short, local", "-Dgridspace.console=0 Watched threads short, in-process"})
    void close_inAPlainProgram_stopsTheWorkerAndShowsEvenAShortJobUntilEnter(String arguments, String space)
            throws Exception {
        try (Launched program = Launched.shell(List.of(), javaCommand(STAY + " " + arguments))) {
            program.awaitErr(STAYS);
            program.awaitOut("closed");
            await().atMost(PATIENCE).until(() -> program.descendants().isEmpty());
            ConsoleClient console = ConsoleClient.printedBy(program).logIn();

            JsonNode job = console.awaitFirst(
                    "jobs", first -> first.path("state").asText().equals("over"));

            assertThat(job.path("returned").asInt()).isEqualTo(1);
            assertThat(console.get("/api/grid").body()).contains("\"problems\":[]");
            assertThat(console.get("/api/spaces/" + space).statusCode()).isEqualTo(200);
            assertThat(console.get("/metrics").statusCode()).isEqualTo(200);
            pressEnter(program);
            assertThat(program.awaitExit(PATIENCE)).isZero();
            assertThat(program.err())
                    .noneMatch(line -> line.matches("(?i).*(log4j|slf4j|exception|org\\.gridspace).*"));
        }
    }

    /** Returns the shipped class path with the Netty that Spring Boot 3 sets for a whole application. */
    private static String withOlderNetty() throws IOException {
        try (Stream<Path> shipped = Files.list(Launched.DIST.resolve("lib"));
                Stream<Path> older = Files.list(Launched.DIST.resolveSibling("netty-4.1"))) {
            return Stream.concat(
                            shipped.filter(jar -> jar.getFileName().toString().matches("(?!netty-).*jar")), older)
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    @Test
    void inProcess_withNetty41_servesItsConsole() throws Exception {
        String program = folder.resolve("Watched.java").toString();
        try (Launched run = Launched.gridspaceOn(
                withOlderNetty(), List.of("-Dgridspace.console=0", STAY), "run", program, "threads", "endless")) {
            ConsoleClient console = ConsoleClient.printedBy(run);
            pressEnter(run);

            assertShowsAndCancels(console.logIn(), run);
        }
    }

    @Test
    void tracker_withNetty41_starts() throws Exception {
        try (Launched tracker = Launched.gridspaceOn(withOlderNetty(), List.of(), "tracker", "--port=0", "--http=0")) {
            tracker.awaitReady();

            assertThat(tracker.process().isAlive()).isTrue();
        }
    }

    @Test
    void inProcess_onATerminal_staysWithoutBeingAsked() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script is not installed");
        Path script = Files.writeString(
                folder.resolve("start.sh"), javaCommand("-Dgridspace.console=0 Watched threads short"));
        try (Launched terminal =
                Launched.shell(List.of(), "TERM=xterm exec script -qec \"sh '" + script + "'\" /dev/null")) {
            terminal.awaitOut(STAYS);
            assertThat(terminal.out()).contains("closed");
            pressEnter(terminal);
            assertThat(terminal.awaitExit(PATIENCE)).isZero();
        }
    }

    @Test
    void demo_stay_linksToTheRunningJob() throws Exception {
        try (Launched demo = gridspace("demo --stay primes --limit 100000000000")) {
            ConsoleClient console = ConsoleClient.printedBy(demo).logIn();

            assertThat(console.link().getFragment()).endsWith("&job");
            console.awaitFirst("jobs", first -> first.path("state").asText().equals("open"));
            console.awaitFirst("workers", first -> first.path("slots").asInt() == 2);
            List<ProcessHandle> processes = demo.descendants();
            demo.signal("INT");
            assertThat(demo.awaitExit(PATIENCE)).isEqualTo(130);
            await().atMost(PATIENCE).until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
        }
    }
}
