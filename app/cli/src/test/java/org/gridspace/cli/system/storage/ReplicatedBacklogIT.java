package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.gridspace.cli.system.Launched;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.ConnectOptions;
import org.gridspace.grid.Grid;
import org.gridspace.server.engine.command.FeatureLevel;
import org.gridspace.testkit.BuiltDistribution;
import org.gridspace.testkit.PreviousRelease;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades and replaces the replicas of a space whose backlog is larger than the heap. The system property {@code backlog.megabytes} sets
 * the size of the backlog.
 */
class ReplicatedBacklogIT {
    private static final int DOCUMENT_BYTES = 100_000;
    private static final int BACKLOG = Integer.getInteger("backlog.megabytes", 500) * 10;
    private static final int BATCH = 10;

    /** More documents than fit into the half of its heap that a host uses for entries. */
    private static final int MORE_THAN_A_HEAP = 1_500;
    /** More documents than a stopped host can have in its socket buffers. */
    private static final int LEAD = 300;

    private final AtomicInteger written = new AtomicInteger();
    private final List<Launched> hosts = new ArrayList<>();

    @TempDir
    Path folder;

    private String keys = "-Dgridspace.keys=none";
    private KeptGrid grid;
    private Grid client;
    private TypedSpace space;

    record Document(int number, byte[] content) {
        static Document of(int number) {
            var content = new byte[DOCUMENT_BYTES];
            new SplittableRandom(number).nextBytes(content);
            return new Document(number, content);
        }
    }

    @AfterEach
    void stop() {
        if (client != null) {
            client.close();
        }
        grid.close();
        hosts.forEach(host -> assertThat(host.err()).noneMatch(line -> line.contains("OutOfMemoryError")));
    }

    @Test
    void backlog_replicaReplacedDuringWritesAndLeaderKilled_newReplicaServesEveryByte() throws Exception {
        grid = new KeptGrid(folder);
        host("second");
        Launched third = host("third");
        Launched leader = host("trio", "--replicas", "3");
        connect(ConnectOptions.builder());
        while (written.get() < BACKLOG) {
            write(BATCH);
        }
        host("spare");
        var writes = new AtomicBoolean(true);
        CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
            while (writes.get()) {
                write(1);
            }
        });

        assertThat(replicas("--replace", "second", "--with", "spare"))
                .contains("spare")
                .doesNotContain("second");
        third.signal("STOP"); // the third host falls behind, so only the new replica can be elected
        awaitWrites(writer);
        leader.kill();
        third.signal("CONT");
        awaitWrites(writer);
        writes.set(false);
        writer.join();

        assertThat(replicas()).containsPattern("spare .* leads");
        assertThat(files("spare")).noneMatch(file -> file.endsWith(".md5") || file.contains("/tmp/"));
        drain();
    }

    @Test
    void backlog_ofThePreviousReleaseUnderTls_outgrowsTheHeapsAfterARollingUpgradeAndReachesANewReplica()
            throws Exception {
        startSecuredGrid();
        String previous = PreviousRelease.dist().resolve("lib") + "/*";
        List<String> names = List.of("second", "third", "trio");
        names.forEach(name -> hostOn(previous, name, "--replicas", name.equals("trio") ? "3" : "1"));
        connect(ConnectOptions.builder().credentials(folder.resolve("keys")));
        while (written.get() < LEAD) {
            write(BATCH);
        }

        for (int i = 0; i < names.size(); i++) {
            assertThat(replicas()).contains("feature level 8");
            hosts.get(i).signal("TERM");
            hosts.get(i).awaitExit(KeptGrid.SOON);
            write(BATCH);
            host(names.get(i));
        }
        await().atMost(KeptGrid.SOON).until(() -> replicas().contains("feature level " + FeatureLevel.NEWEST));
        while (written.get() < MORE_THAN_A_HEAP) {
            write(BATCH);
        }
        host("spare");
        String follower = replicas().matches("(?s).*second [^\n]* leads.*") ? "third" : "second";

        assertThat(replicas("--replace", follower, "--with", "spare")).contains("spare");
        assertThat(files("spare")).anyMatch(file -> file.endsWith(".values"));
        drain();
    }

    private void startSecuredGrid() throws InterruptedException {
        keys = "-Dgridspace.keys=" + folder.resolve("keys");
        try (Launched init = Launched.gridspaceIn(folder, List.of(keys), "keys", "init", "acme")) {
            assertThat(init.awaitExit(Launched.LONGEST)).as("%s", init.err()).isZero();
        }
        grid = new KeptGrid(folder, keys);
    }

    /** Waits until the space has three replicas, and connects to it. */
    private void connect(ConnectOptions.Builder options) throws Exception {
        await().atMost(KeptGrid.SOON).until(() -> replicas().matches("(?s)(.*follows){2}.*"));
        client = Grid.connect("jini://" + grid.tracker() + "/trio", options.build());
        space = client.typedSpace();
    }

    private Launched host(String name, String... more) {
        return hostOn(BuiltDistribution.CLASS_PATH, name, more);
    }

    private Launched hostOn(String classPath, String name, String... more) {
        var args = new ArrayList<>(List.of("space", name, "--tracker", grid.tracker()));
        args.addAll(List.of("--data", grid.data(name).toString()));
        args.addAll(List.of(more));
        Launched host =
                grid.add(Launched.gridspaceOn(classPath, List.of("-Xmx256m", keys), args.toArray(String[]::new)));
        hosts.add(host);
        host.awaitReady();
        return host;
    }

    private String replicas(String... more) throws InterruptedException {
        var args = new ArrayList<>(List.of("replicas", "trio", "--tracker", grid.tracker()));
        args.addAll(List.of(more));
        try (Launched command = Launched.gridspaceIn(folder, List.of(keys), args.toArray(String[]::new))) {
            int exitCode = command.awaitExit(Launched.LONGEST);
            return String.join("\n", exitCode == 0 ? command.out() : command.err());
        }
    }

    private void write(int count) {
        int first = written.get();
        space.writeAll(
                IntStream.range(first, first + count).mapToObj(Document::of).toList(), TypedSpace.FOREVER);
        written.addAndGet(count);
    }

    private void awaitWrites(CompletableFuture<Void> writer) {
        int goal = written.get() + LEAD;
        await().atMost(KeptGrid.SOON).until(() -> written.get() >= goal || writer.isDone());
        assertThat(writer).isNotDone();
    }

    private List<String> files(String host) throws IOException {
        try (Stream<Path> files = Files.find(grid.data(host), 5, (file, kind) -> kind.isRegularFile())) {
            return files.map(file -> grid.data(host).relativize(file).toString())
                    .toList();
        }
    }

    private void drain() throws InterruptedException {
        var taken = new BitSet();
        List<Document> batch;
        do {
            batch = space.takeAll(Query.of(Document.class), BATCH, Duration.ZERO);
            for (Document document : batch) {
                int number = document.number();
                assertThat(taken.get(number))
                        .as("document %d was taken before", number)
                        .isFalse();
                assertThat(Arrays.mismatch(
                                document.content(), Document.of(number).content()))
                        .as("the first wrong byte of document %d", number)
                        .isEqualTo(-1);
                taken.set(number);
            }
        } while (!batch.isEmpty());
        assertThat(taken.cardinality()).isEqualTo(written.get());
    }
}
