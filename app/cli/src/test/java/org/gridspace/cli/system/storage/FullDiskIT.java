package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.client.EntryConsumer;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.TypedSpace;
import org.gridspace.failure.RequestDenied;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Tests hosts whose data directory is on a small file system. */
@EnabledIf("org.gridspace.cli.system.examples.DemoIT#isRoot")
class FullDiskIT {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Query<Order> ORDERS = Query.of(Order.class);
    private static final int BYTES = 100_000;

    private final Machines machines = new Machines();

    @TempDir
    private Path folder;

    private KeptGrid grid;
    private Path disk;
    private List<String> mounts;

    record Order(int number, byte[] body) {}

    record Label(int number, byte[] body) {}

    @BeforeEach
    void mount() throws IOException {
        disk = Files.createDirectory(folder.resolve("disk"));
        mounts = new ArrayList<>(machines.add("mount -t tmpfs -o size=64m tmpfs \"$0\"", disk.toString()));
        mounts.remove("--net");
        grid = new KeptGrid(folder);
    }

    @AfterEach
    void stop() {
        grid.close();
        machines.close();
    }

    private Launched hostOnSmallDisk(String name, String... jvmOptions) {
        Launched host = startOnSmallDisk(name, 1, jvmOptions);
        host.awaitReady();
        return host;
    }

    private Launched startOnSmallDisk(String name, int replicas, String... jvmOptions) {
        String[] line = {"space", name, "--tracker", grid.tracker(), "--data", disk + "/data", "--replicas=" + replicas
        };
        return grid.add(Launched.on(mounts, folder, List.of(jvmOptions), null, line));
    }

    private String output(String... command) throws InterruptedException {
        var line = new ArrayList<>(List.of(command));
        line.addAll(List.of("--tracker", grid.tracker()));
        try (Launched asked = Launched.gridspace(line.toArray(String[]::new))) {
            asked.awaitExit(PATIENCE);
            return String.join("\n", asked.out());
        }
    }

    private TypedSpace space() throws Exception {
        return ((RemoteSpace) grid.find("shop")).typed();
    }

    private String shell(String script) throws InterruptedException {
        try (Launched shell = Launched.shell(mounts, script)) {
            assertThat(shell.awaitExit(PATIENCE)).as("%s", shell.err()).isZero();
            return String.join("\n", shell.out());
        }
    }

    private long megabytesWithoutBallast(Path data) throws InterruptedException {
        return Long.parseLong(shell("du -sm --exclude=ballast " + data + " 2>/dev/null | cut -f1"));
    }

    private void awaitBallast() {
        await().atMost(PATIENCE).until(() -> shell("ls " + disk + "/data").contains("ballast"));
    }

    private static void write(TypedSpace space, int number) {
        space.write(new Order(number, new byte[BYTES]), TypedSpace.FOREVER);
    }

    /** Writes until the space has refused for three seconds, in which snapshots have freed what they can. */
    private static int fill(TypedSpace space, String... expectedInRefusal) {
        int[] written = {0};
        await().atMost(PATIENCE).during(Duration.ofSeconds(3)).until(() -> {
            int before = written[0];
            assertThatThrownBy(() -> {
                        for (; written[0] < 1_000; written[0]++) {
                            write(space, written[0]);
                        }
                    })
                    .isInstanceOf(RequestDenied.class)
                    .hasMessageContainingAll(expectedInRefusal);
            return written[0] == before;
        });
        return written[0];
    }

    private static void drain(TypedSpace space, int count) {
        Set<Integer> handled = ConcurrentHashMap.newKeySet();
        try (EntryConsumer consumer = space.consume(ORDERS, 2, order -> {
            handled.add(order.number());
            return List.of();
        })) {
            await(consumer.toString())
                    .atMost(PATIENCE)
                    .until(() -> space.count(ORDERS).total() == 0);
        }
        assertThat(handled)
                .isEqualTo(Set.copyOf(IntStream.range(0, count).boxed().toList()));
    }

    private static void awaitWrite(TypedSpace space) {
        await().atMost(PATIENCE).ignoreException(RequestDenied.class).untilAsserted(() -> write(space, 0));
    }

    @Test
    void host_onASmallDisk_refusesWrites_drains_andAcceptsThemAgain() throws Exception {
        Launched host = hostOnSmallDisk("shop");
        TypedSpace space = space();
        for (int number = 0; number < 800; number++) { // more than the size of the disk passes through
            write(space, number);
            assertThat(space.take(ORDERS, Duration.ZERO)).isPresent();
        }

        int written = fill(space, "the space is full", "the disk with " + disk, "host at 127.0.0.1:");
        assertThat(written).isGreaterThan(100);
        drain(space, written);

        await().atMost(PATIENCE).until(() -> megabytesWithoutBallast(disk) < 14);
        assertThat(fill(space, "the space is full")).isGreaterThan(100);
        assertThat(String.join("\n", host.err())).doesNotContain("ballast", "cannot write");
    }

    @Test
    void consumer_whoseResultsAreAsLargeAsItsEntries_getsThroughAFullDisk() throws Exception {
        hostOnSmallDisk("shop");
        TypedSpace space = space();
        int written = fill(space, "the space is full");

        try (EntryConsumer consumer =
                space.consume(ORDERS, 4, order -> List.of(new Label(order.number(), order.body())))) {
            await(consumer.toString())
                    .atMost(PATIENCE)
                    .until(() -> space.count(Query.of(Label.class)).total() == written);
        }
    }

    @Test
    void host_whoseSmallDiskIsFullOfLargeValues_freesItAroundTheEntriesThatStay() throws Exception {
        Launched host = hostOnSmallDisk("shop", "-Dgridspace.large-entries-in-heap=0");
        TypedSpace space = space();
        int written = fill(space, "the space is full", "the disk with " + disk);
        assertThat(written).as("entries, each of which is stored only once").isGreaterThan(300);

        for (int number = 0; number < written; number++) {
            if (number % 4 != 0) {
                assertThat(space.take(ORDERS.where("number").is(number), Duration.ZERO))
                        .isPresent();
            }
        }

        await().atMost(PATIENCE).until(() -> megabytesWithoutBallast(disk) < 28);
        assertThat(fill(space, "the space is full")).isGreaterThan(100);
        assertThat(String.join("\n", host.err())).doesNotContain("ballast", "cannot write", "cannot free");
    }

    @Test
    void host_whoseDiskAnotherProgramFills_opensAgainAndDrains() throws Exception {
        Launched host = hostOnSmallDisk("shop");
        TypedSpace space = space();
        for (int number = 0; number < 100; number++) {
            write(space, number);
        }
        awaitBallast();
        shell("cat /dev/zero > " + disk + "/other 2>/dev/null || true");
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThatThrownBy(() -> space.write(new Order(-1, null), Duration.ofMillis(1)))
                        .isInstanceOf(RequestDenied.class));

        var absent = ORDERS.where("body").is(new byte[BYTES + 1]);
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(10)).until(() -> {
            shell("cat /dev/zero >> " + disk + "/other 2>/dev/null || true");
            assertThat(space.take(absent, Duration.ZERO)).isEqualTo(Optional.empty()); // extends the log
            return host.err().toString().contains("deleted its ballast");
        });
        drain(space, 100);

        shell("rm " + disk + "/other");
        awaitWrite(space);
        awaitBallast();
        assertThat(host.process().isAlive()).isTrue();
    }

    @Test
    void replicas_ofWhichAFollowerHasASmallDisk_refuseWritesUntilDrained() throws Exception {
        Launched small = hostOnSmallDisk("small");
        grid.host("large").awaitReady();
        grid.host("shop", "--replicas", "3").awaitReady();
        TypedSpace space = space();

        drain(space, fill(space, "the space is full", "the disk of the replica host at 127.0.0.1:"));

        await().atMost(PATIENCE).until(() -> megabytesWithoutBallast(disk) < 14);
        awaitWrite(space);
        assertThat(String.join("\n", small.err())).doesNotContain("ballast", "cannot write");
    }

    @Test
    void replica_thatWasDown_isNamedWhileItsDiskIsTooFull_andReturnsOnceTheDataFitsOnce() throws Exception {
        Launched second = grid.host("second");
        second.awaitReady();
        grid.host("third").awaitReady();
        Launched first = startOnSmallDisk("shop", 3, "-Dgridspace.large-entries-in-heap=0");
        first.awaitReady();
        TypedSpace space = space();
        IntStream.range(0, 150).forEach(number -> write(space, number));
        first.kill();
        IntStream.range(150, 320).forEach(number -> write(space, number));
        for (int number = 320; number < 2_000; number++) { // the leader purges the log that the first host lacks
            write(space, number);
            space.take(ORDERS, Duration.ZERO);
        }
        String other = disk + "/other";
        shell("rm -f " + disk + "/data/ballast; cat /dev/zero > " + other + " 2>/dev/null; truncate -s -6M " + other);

        Launched back = startOnSmallDisk("shop", 3, "-Dgridspace.large-entries-in-heap=0");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(output("replicas", "shop"))
                        .containsOnlyOnce("lacks disk space")
                        .contains("its disk has room for only"));
        assertThat(output("replicas", "shop", "--json")).contains("lacks disk space", "neededBytes");
        assertThat(output("queues", "shop")).contains("is behind", "its disk has room for only");

        shell("truncate -s -22M " + other);

        await().atMost(PATIENCE).until(() -> back.err().toString().contains("its old copy takes the room"));
        shell("mount -o remount,size=256m " + disk); // for the log since the snapshot, which is sized for large disks
        await().atMost(PATIENCE)
                .until(() -> Long.parseLong(shell("du -cm " + disk + "/data/groups/*/sm | tail -1 | cut -f1")) > 28);
        await().atMost(PATIENCE).until(() -> output("replicas", "shop").split("follows").length == 3);
        second.kill();
        assertThat(space.remove(ORDERS)).isEqualTo(320);
        assertThat(back.process().isAlive()).isTrue();
    }

    @Test
    void folder_onALargeDisk_shrinksAfterDraining() throws Exception {
        Path data = grid.data("shop");
        String[] line = {"space", "shop", "--tracker", grid.tracker(), "--data", data.toString()};
        grid.add(Launched.gridspaceIn(folder, List.of("-Xmx1g"), line)).awaitReady();
        TypedSpace space = space();
        for (int number = 0; number < 3_000; number++) {
            write(space, number);
        }
        assertThat(megabytesWithoutBallast(data)).isGreaterThan(280);

        assertThat(space.remove(ORDERS)).isEqualTo(3_000);

        await().atMost(PATIENCE).until(() -> megabytesWithoutBallast(data) < 280);
    }
}
