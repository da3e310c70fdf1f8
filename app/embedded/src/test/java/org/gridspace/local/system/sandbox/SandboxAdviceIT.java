package org.gridspace.local.system.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileWriter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.FileHandler;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the program hears what the sandbox keeps its tasks from, and hears nothing else. */
class SandboxAdviceIT {
    private static final String NOTICE = "Gridspace's sandbox ";

    @TempDir
    private static Path folder;

    private static Grid grid;

    @BeforeAll
    static void start() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/bwrap")), "bubblewrap is not installed");
        grid = Grid.local(1);
    }

    @AfterAll
    static void stop() {
        if (grid != null) {
            grid.close();
        }
    }

    private static String outputOf(GridCallable<?> task) {
        try (GridExecutor pool = grid.executor("advice")) {
            GridFuture<?> future = pool.submit(task);
            catchThrowable(future::get);
            return String.join("\n", future.output());
        }
    }

    @Test
    void output_leftInScratchSpace_isReportedOnceHoweverItIsNamed() {
        Path out = folder.resolve("reports");
        String byLibrary = "/tmp/log-" + System.nanoTime();
        List<GridCallable<?>> tasks = List.of(
                () -> {
                    for (int i = 0; i < 20; i++) {
                        Files.writeString(Files.createDirectories(out).resolve(i + ".txt"), "text");
                    }
                    return null;
                },
                () -> {
                    new FileWriter("/tmp/result-" + System.nanoTime()).close();
                    return null;
                },
                () -> ImageIO.write(
                        new BufferedImage(1, 1, 1), "png", new File(System.getProperty("user.home"), "a.png")),
                () -> {
                    new FileHandler(byLibrary).close();
                    return null;
                },
                () -> Files.createTempFile("returned", ".txt"),
                () -> Files.createTempFile("returned", ".txt").toString());

        assertThat(tasks)
                .allSatisfy(task -> assertThat(outputOf(task).lines())
                        .singleElement()
                        .asString()
                        .contains("discards", "--write"));
    }

    @Test
    void temporaryFilesAndVisiblePaths_causeNoWarning() {
        assertThat(outputOf(() -> {
                    Files.writeString(Files.createTempDirectory("own").resolve("left.txt"), "text");
                    Path work = Path.of("/tmp/work.bin");
                    if (!Files.exists(work)) {
                        Files.delete(Files.writeString(work, "text"));
                    }
                    ImageIO.write(new BufferedImage(1, 1, 1), "png", new ByteArrayOutputStream());
                    return List.of(
                            Path.of("/srv/only/a/name").getFileName(),
                            new File(System.getProperty("java.home")).exists(),
                            String.valueOf(System.getenv("GRIDSPACE_SET_NOWHERE")));
                }))
                .isEmpty();
    }

    @Test
    void hiddenPath_thatFailsWithoutAnException_isReported() {
        assertThat(outputOf(() -> Files.exists(Path.of("/srv/data/a.csv"))))
                .contains(NOTICE + "hides /srv/data", "\"/srv/data/-\", \"read\"");
        assertThat(outputOf(() -> Stream.of(new File("/srv/listed/a.csv"))
                        .filter(File::isFile)
                        .count()))
                .contains(NOTICE + "hides /srv/listed");
        assertThat(outputOf(() -> Files.exists(Path.of(System.getProperty("user.home"), "data/x.csv"))))
                .contains("user.home");
        Path captured = folder;
        assertThat(outputOf(() -> captured.toFile().list())).contains(NOTICE + "hides " + folder);
        assertThat(outputOf(() -> new File("/srv/out/new").mkdirs())).contains("write to /srv/out");
    }

    @Test
    void map_elementsThatFail_haveTheRemedyInTheirExceptions() throws Exception {
        try (var server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                GridExecutor pool = grid.executor("elements")) {
            int port = server.getLocalPort();

            assertThatThrownBy(pool.map(
                            IntStream.range(0, 50).boxed(), n -> new Socket("localhost", port).isConnected())::toList)
                    .hasStackTraceContaining("LocalOptions.builder().network(");
            assertThatThrownBy(pool.submit(() -> InetAddress.getByName("gridspace.invalid"))::get)
                    .hasStackTraceContaining("java.net.SocketPermission");
        }
    }

    @Test
    void getenv_ofTheProgramsVariable_warnsUnlessTheJobSendsIt() throws Exception {
        assertThat(outputOf(() -> System.getenv().getOrDefault("PATH", "none"))).contains("env(\"PATH\")");

        try (GridExecutor pool = grid.executor(
                "sent", JobOptions.builder().env("PATH").failOnWarnings().build())) {
            assertThat(pool.submit(() -> List.of(
                                    System.getenv("PATH"), System.getenv().get("PATH")))
                            .get())
                    .containsOnly(System.getenv("PATH"));
        }
    }

    @Test
    void submit_taskThatHoldsTheSpace_isToldOfJobSpace() {
        var space = grid.space();
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger(DifferenceWarnings.class.getName());
        log.setFilter(record -> !warnings.add(record.getMessage()));
        try {
            outputOf(() -> space.readIfExists(null, null, 0));
        } finally {
            log.setFilter(null);
        }

        assertThat(warnings).anyMatch(text -> text.contains("use JobSpace.current()"));
    }

    private static boolean isPresent(Path file) {
        return Files.exists(file);
    }

    private static void useOwnScratchFile() throws IOException {
        Files.delete(Files.writeString(Path.of("/tmp/own.bin"), "text"));
    }

    private static List<Path> filesIn(Path parent) throws IOException {
        try (Stream<Path> files = Files.walk(parent)) {
            return files.toList();
        }
    }

    @Test
    void programsFile_inAReplacedFolder_isReportedAlthoughTheTaskHasScratchFiles() throws IOException {
        Path file = Files.writeString(folder.resolve("discount.txt"), "20");
        Path parent = folder;
        File old = new File("/var/tmp/discount.txt");
        URI uri = file.toUri();
        List<GridCallable<?>> probes = List.of(
                () -> isPresent(file),
                () -> isPresent(parent.resolve("computed.txt")),
                () -> isPresent(Path.of(uri)),
                () -> Stream.of(file).anyMatch(Files::isReadable),
                () -> Optional.<Boolean>empty().orElseGet(old::isDirectory),
                () -> isPresent(Path.of("/tmp/constant.txt")),
                () -> isPresent(Path.of("/dev/shm/constant.txt")),
                () -> isPresent(Path.of("/run/secrets/token")),
                () -> isPresent(Path.of("/home/ada/discount.txt")));

        assertThat(probes)
                .allSatisfy(probe -> assertThat(outputOf(() -> {
                            useOwnScratchFile();
                            return probe.call();
                        }))
                        .contains(NOTICE + "hides"));
    }

    @Test
    void listing_ofAFolderThatIsReplacedOrPartlyShown_isReported() {
        File aboveGrant = Path.of("").toAbsolutePath().getParent().toFile();

        assertThat(outputOf(() -> filesIn(Path.of("/tmp")).size())).contains("hides the files in /tmp", "--unconfined");
        assertThat(outputOf(() -> new File("/var/tmp").list())).contains("hides the files in /var/tmp");
        assertThat(outputOf(() -> aboveGrant.list())).contains(NOTICE + "hides " + aboveGrant);
    }

    @Test
    void tasksOwnScratchFiles_thatItListsOrMisses_causeNoWarning() {
        List<GridCallable<?>> tasks = List.of(
                () -> {
                    Path own = Files.createTempFile("own", ".txt");
                    return isPresent(Path.of(own + ".bak"))
                            || filesIn(own.getParent()).isEmpty();
                },
                () -> {
                    Path parts = Files.createDirectory(Path.of("/tmp/parts"));
                    boolean hasPart = isPresent(parts.resolve("1"));
                    Files.delete(parts);
                    return hasPart || isPresent(parts);
                },
                () -> isPresent(Path.of("/proc/cpuinfo")) || isPresent(Path.of("/tmp")));

        assertThat(tasks).allSatisfy(task -> assertThat(outputOf(task)).isEmpty());
    }
}
