package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.TypedSpace;
import org.gridspace.discovery.GridDiscovery;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.failure.RequestDenied;
import org.gridspace.grid.Grid;
import org.gridspace.grid.LocalOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests backlogs that are larger than the heap. {@code -Dbacklog.megabytes=N} sets their size. */
class BacklogIT {
    private static final int BYTES = 100_000;
    private static final int COUNT = Integer.getInteger("backlog.megabytes", 500) * 10;
    private static final int BATCH = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(120L + COUNT / 50);
    private static final String HEAP = "256m";
    private static final Query<Document> DOCUMENTS = Query.of(Document.class);

    @TempDir
    private Path folder;

    private KeptGrid grid;

    record Document(int number, Boolean stays, byte[] body) {
        static Document of(int number) {
            byte[] body = new byte[BYTES];
            new SplittableRandom(number).nextBytes(body);
            return new Document(number, number % 1_000 == 500, body);
        }

        boolean isRight() {
            return Arrays.equals(body, of(number).body);
        }
    }

    /** Fills or drains a space inside this program. */
    static final class Program {
        public static void main(String[] args) throws InterruptedException {
            try (Grid own =
                    Grid.local(LocalOptions.builder().data(Path.of(args[1])).build())) {
                if (args[0].equals("fill")) {
                    fill(own.typedSpace(), Integer.parseInt(args[2]));
                    Runtime.getRuntime().halt(0);
                }
                drain(own.typedSpace(), DOCUMENTS, Integer.parseInt(args[2]));
            }
        }
    }

    /** Writes 200 MB in one call. */
    static final class BatchProgram {
        public static void main(String[] args) throws Exception {
            try (GridDiscovery discovery = GridDiscovery.open(GridNetwork.loopback(TrackerAddress.parse(args[0])))) {
                var space = (RemoteSpace) discovery
                        .awaitSpace("documents", Duration.ofMinutes(1))
                        .orElseThrow()
                        .proxy();
                space.typed()
                        .writeAll(
                                IntStream.range(0, 2_000).mapToObj(Document::of).toList(), TypedSpace.FOREVER);
            }
        }
    }

    @BeforeEach
    void startTracker() {
        assertThat(folder.toFile().getUsableSpace()).as("free disk space").isGreaterThan(5L * COUNT * BYTES / 4);
        grid = new KeptGrid(folder);
    }

    @AfterEach
    void stop() {
        grid.close();
    }

    private TypedSpace space(String name) throws Exception {
        return ((RemoteSpace) grid.find(name)).typed();
    }

    private static void fill(TypedSpace space, int count) {
        IntStream.range(0, count / BATCH)
                .parallel()
                .forEach(batch -> space.writeAll(
                        IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                                .mapToObj(Document::of)
                                .toList(),
                        TypedSpace.FOREVER));
    }

    /** Also runs in the program, whose class path has no test libraries. */
    private static void drain(TypedSpace space, Query<Document> query, int count) throws InterruptedException {
        Set<Integer> right = ConcurrentHashMap.newKeySet();
        var missing = new CountDownLatch(count);
        try (EntryConsumer consumer = space.consume(query, 4, document -> {
            if (document.isRight() && right.add(document.number())) {
                missing.countDown();
            }
            return List.of();
        })) {
            if (!missing.await(120L + count / 50, TimeUnit.SECONDS)) {
                throw new AssertionError(missing.getCount() + " documents are missing or wrong; " + consumer);
            }
        }
        if (space.count(query).total() > 0) {
            throw new AssertionError("documents are left after " + count + " have been handled");
        }
    }

    private static long bytesWithoutBallast(File file) {
        File[] children = file.listFiles(child -> !child.getName().equals("ballast"));
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(BacklogIT::bytesWithoutBallast).sum();
    }

    @Test
    void host_killedWithABacklog_deliversEveryByte_andFreesTheDiskAroundStragglers() throws Exception {
        Launched first = grid.readyHost(HEAP, "documents");
        TypedSpace space = space("documents");
        fill(space, COUNT);
        first.kill();
        Launched second = grid.readyHost(HEAP, "documents");

        assertThat(space.read(DOCUMENTS.where("number").is(COUNT - 1), Duration.ZERO)
                        .orElseThrow()
                        .isRight())
                .isTrue();
        assertThatThrownBy(() ->
                        space.count(DOCUMENTS.where("body").is(Document.of(1).body())))
                .isInstanceOf(RequestDenied.class)
                .hasMessageContainingAll("Document.body", "small field");
        int stragglers = (COUNT + 499) / 1_000;
        drain(space, DOCUMENTS.where("stays").is(false), COUNT - stragglers);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> bytesWithoutBallast(grid.data("documents").toFile()) < 300e6);

        second.kill();
        grid.readyHost(HEAP, "documents");
        drain(space, DOCUMENTS, stragglers);
    }

    @Test
    void backupAndDirectory_largerThanTheHeap_areRestoredWithThatHeap() throws Exception {
        int count = 4_000;
        Launched first = grid.readyHost(HEAP, "documents");
        fill(space("documents"), count);
        Path backup = folder.resolve("backup");
        try (Launched copy =
                Launched.gridspace("backup", "documents", backup.toString(), "--tracker", grid.tracker())) {
            assertThat(copy.awaitExit(PATIENCE)).as("%s", copy.err()).isZero();
        }
        first.kill();

        try (Launched restored = grid.readyHost(HEAP, "fromfile", "--restore", backup.toString())) {
            drain(space("fromfile"), DOCUMENTS, count);
            assertThat(restored.process().isAlive()).isTrue();
        }
        grid.readyHost(HEAP, "fromfolder", "--restore", grid.data("documents").toString());
        drain(space("fromfolder"), DOCUMENTS, count);
    }

    @Test
    void writeAll_ofTwoFifthsOfTheProgramsHeap_deliversEveryByte() throws Exception {
        grid.readyHost(HEAP, "documents");

        try (Launched program = Launched.program(folder, List.of("-Xmx512m"), BatchProgram.class, grid.tracker())) {
            assertThat(program.awaitExit(PATIENCE)).as("%s", program.err()).isZero();
        }

        drain(space("documents"), DOCUMENTS, 2_000);
    }

    @Test
    void destroy_ofASpaceWithABacklog_freesTheDisk() throws Exception {
        Launched host = grid.readyHost(HEAP, "documents");
        fill(space("documents"), 400);

        try (Launched destroy = Launched.gridspace("destroy", "documents", "--yes", "--tracker", grid.tracker())) {
            assertThat(destroy.awaitExit(PATIENCE)).as("%s", destroy.err()).isZero();
        }

        assertThat(bytesWithoutBallast(grid.data("documents").toFile())).isLessThan(BYTES);
        assertThat(host.awaitExit(PATIENCE)).isZero();
    }

    @Test
    void program_haltedWithABacklog_deliversEveryByte() throws Exception {
        for (String step : List.of("fill", "drain")) {
            String count = Integer.toString(Math.min(COUNT, 20_000));
            try (Launched program = Launched.program(
                    folder,
                    List.of("-Xmx" + HEAP),
                    Program.class,
                    step,
                    grid.data("own").toString(),
                    count)) {
                assertThat(program.awaitExit(PATIENCE)).as("%s", program.err()).isZero();
            }
        }
    }
}
