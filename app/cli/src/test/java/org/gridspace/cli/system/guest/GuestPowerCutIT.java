package org.gridspace.cli.system.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.cli.system.Launched;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Cuts the power of a machine with three durable spaces, each of which has a writer and a consumer. Nothing is flushed
 * beforehand. {@code -Dcuts=N} sets the number of cuts, and {@code -Dseed=N} their moments.
 */
@Tag("alone")
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // prints the seed and the numbers of writes
class GuestPowerCutIT {
    private static final String EARLY_TO_DISK = "JAVA_TOOL_OPTIONS=-Dgridspace.large-entries-in-heap=1m";

    private static final String ASYNC_HOST = """
            [Unit]
            After=gridspace.service
            [Service]
            User=gridspace
            Environment=GRIDSPACE_DIR=/var/lib/gridspace
            ExecStart=/usr/bin/gridspace space quick --data /var/lib/gridspace/quick --durability async --host 10.9.0.2 --port 4300
            [Install]
            WantedBy=multi-user.target
            """;

    private enum Store {
        FSYNC("/var/lib/gridspace/space"),
        ASYNC("/var/lib/gridspace/quick"),
        IN_PROGRAM("/srv/queue");

        private final String folder;

        Store(String folder) {
            this.folder = folder;
        }

        Launched start(Guest guest, String round) {
            if (this == IN_PROGRAM) {
                return guest.start(
                        "cd /srv; " + EARLY_TO_DISK + " exec gridspace run ledger.jar " + folder + " " + round);
            }
            String address = "jini://" + Guest.HOST + (this == FSYNC ? "/shop" : "/quick");
            return guest.startBeside(LedgerProgram.class, address, round);
        }
    }

    private final Map<Store, List<Integer>> confirmed = new EnumMap<>(Store.class);

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS) // each step has a limit of its own
    void spaces_afterPowerCuts_openByThemselvesWithEachConfirmedWriteOnce(@TempDir Path folder) throws Exception {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed);
        var random = new Random(seed);
        try (Guest guest = new Guest(folder)) {
            guest.boot();
            install(guest, folder);
            for (int round = 0; round < Integer.getInteger("cuts", 3); round++) {
                writeUntilCut(guest, round, random);
                guest.boot();
            }
            for (Store store : Store.values()) {
                guest.run("compgen -G '" + store.folder + "/groups/*/sm/*.values'"); // the backlog is on disk
                check(store, Guest.outcome(store.start(guest, "audit")).lines().toList());
            }
            assertThat(guest.run("journalctl -q -u gridspace -u quick -g 'Failed with result' || true"))
                    .isEmpty();
        }
    }

    private static void install(Guest guest, Path folder) throws InterruptedException {
        guest.run("mkdir -p /etc/systemd/system/gridspace.service.d /etc/systemd/system/quick.service.d");
        for (String unit : List.of("gridspace", "quick")) {
            guest.append(
                    "/etc/systemd/system/" + unit + ".service.d/backlog.conf",
                    "[Service]\nEnvironment=" + EARLY_TO_DISK + "\n");
        }
        guest.installNode("work = no\ndata = " + Store.FSYNC.folder + "\n");
        guest.append("/etc/systemd/system/quick.service", ASYNC_HOST);
        String program = LedgerProgram.class.getName();
        guest.runBeside("cd '%s'; '%s/bin/jar' -c -f '%s/ledger.jar' -e %s %s*.class"
                .formatted(
                        Launched.DIST.resolveSibling("test-classes"),
                        System.getProperty("java.home"),
                        folder,
                        program,
                        program.replace('.', '/')));
        guest.put(folder.resolve("ledger.jar"));
        guest.run("sync; systemctl enable quick; sync; systemctl start quick"); // before any space has an entry
    }

    /** Cuts the power at a random moment, or in every other round as soon as one of the spaces writes a snapshot. */
    private void writeUntilCut(Guest guest, int round, Random random) throws Exception {
        Map<Store, Launched> writers = new EnumMap<>(Store.class);
        guest.awaitSuccess("systemctl is-active gridspace && journalctl -b -u quick | grep READY");
        for (Store store : List.of(Store.IN_PROGRAM, Store.FSYNC, Store.ASYNC)) {
            writers.put(store, store.start(guest, Integer.toString(round)));
            if (store == Store.IN_PROGRAM) { // it would start slowly beside the other writers
                Guest.awaitLine(writers.get(store), round + " ");
            }
        }
        writers.values().forEach(writer -> Guest.awaitLine(writer, round + " "));
        Store chosen = Store.values()[random.nextInt(Store.values().length)];
        if (round % 2 == 1) {
            guest.run("until compgen -G '%s/groups/*/*/*.unfinished'; do [ $SECONDS -lt 600 ]; done"
                    .formatted(chosen.folder));
        } else {
            awaitWrites(writers.get(chosen), random.nextInt(300));
            // Otherwise the guest's disk is so fast that the background sync is nearly always complete.
            guest.run("systemctl set-property --runtime quick IOWriteBandwidthMax='/dev/ubda 500K'");
            awaitSlowWrites(writers.get(Store.ASYNC), 10 + random.nextInt(20));
        }
        writers.values()
                .forEach(writer -> assertThat(writer.process().isAlive())
                        .as("%s", writer.err())
                        .isTrue());
        guest.cutPower();
        for (Map.Entry<Store, Launched> writer : writers.entrySet()) {
            writer.getValue().process().toHandle().destroyForcibly(); // keeps the output readable
            writer.getValue().awaitExit(Launched.LONGEST);
            confirmed
                    .computeIfAbsent(writer.getKey(), store -> new ArrayList<>())
                    .add(writer.getValue().out().size());
        }
        System.out.println("round " + round + ": " + confirmed);
    }

    private static void awaitWrites(Launched writer, int more) {
        int count = writer.out().size() + more;
        await().atMost(Duration.ofMinutes(10))
                .pollInterval(Duration.ofMillis(5))
                .failFast(() -> assertThat(writer.process().isAlive())
                        .as("%s", writer.err())
                        .isTrue())
                .until(() -> writer.out().size() >= count);
    }

    /** The slow disk can stall the whole file system until the writers give up, so the cut comes before that in any case. */
    private static void awaitSlowWrites(Launched writer, int more) {
        int count = writer.out().size() + more;
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(15);
        await().forever()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> writer.out().size() >= count || System.nanoTime() - end > 0);
    }

    /** The receipts of each round must be those of its first writes. The write that the cut interrupted may be among them. */
    private void check(Store store, List<String> receipts) {
        List<Integer> counts = confirmed.get(store);
        boolean hasLost = false;
        for (int round = 0; round < counts.size(); round++) {
            String prefix = round + " ";
            List<Integer> numbers = receipts.stream()
                    .filter(line -> line.startsWith(prefix))
                    .map(line -> Integer.valueOf(line.substring(prefix.length())))
                    .sorted()
                    .toList();
            String summary =
                    store + ", round " + round + ": " + counts.get(round) + " confirmed, " + numbers.size() + " kept";
            System.out.println(summary);
            assertThat(numbers)
                    .as(summary)
                    .isEqualTo(IntStream.range(0, numbers.size()).boxed().toList());
            hasLost |= numbers.size() < counts.get(round);
        }
        assertThat(hasLost).as("whether %s lost a confirmed write", store).isEqualTo(store == Store.ASYNC);
        assertThat(receipts).as("the receipts of %s", store).isNotEmpty();
    }
}
