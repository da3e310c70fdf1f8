package org.gridspace.cli.system.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.gridspace.cli.system.KeyFolders;
import org.gridspace.cli.system.LargeDataGrid;
import org.gridspace.cli.system.LargeDataGrid.Job;
import org.gridspace.cli.system.LargeDataProgram.Kind;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.Machines;
import org.gridspace.keys.Role;
import org.gridspace.vocabulary.HostPort;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long an input takes to reach all workers of a secured grid in which every machine's uplink has the same
 * rate. Half of the workers are lenders. The times are only printed; the assertions count the bytes that leave the
 * source's network interface. The properties {@code gridspace.test.workers}, {@code gridspace.test.mebibytes} and
 * {@code gridspace.test.megabits} set the size of the experiment.
 */
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // the figures belong in the test's log
class LimitedUplinksIT {
    private static final int WORKERS = Integer.getInteger("gridspace.test.workers", 3);
    private static final int MEBIBYTES = Integer.getInteger("gridspace.test.mebibytes", 24);
    private static final int MEGABITS = Integer.getInteger("gridspace.test.megabits", 100);
    private static final HostPort TRACKER = new HostPort("10.0.0.1", 4160);

    private final Machines machines = new Machines();
    /** The source, followed by the workers. */
    private final List<List<String>> machineOf = new ArrayList<>();

    private final List<Launched> workers = new ArrayList<>();
    private KeyFolders keys;
    private List<String> middle;
    private LargeDataGrid grid;

    private record Outcome(long millis, double copies) {}

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can make networks");
        keys = new KeyFolders(folder);
        keys.found();
        middle = machines.add();
        Machines.bridge(middle, "lan", "10.0.0.254");
        for (int i = 0; i <= WORKERS; i++) {
            List<String> machine = machines.add();
            machineOf.add(machine);
            Machines.plug(middle, "lan", machine, "10.0.0." + (i + 1));
            Machines.on(machine, "tc qdisc add dev eth0 root tbf rate " + MEGABITS + "mbit burst 128kb latency 50ms");
            if (i > 0) {
                keys.join("w" + i, Set.of(i % 2 == 0 ? Role.WORKER : Role.LENDER), TRACKER);
            }
        }
        grid = new LargeDataGrid(folder, MEBIBYTES, TRACKER.toString());
        grid.startSource(machineOf.get(0));
    }

    @AfterEach
    void stopWorkers() throws InterruptedException {
        workers.forEach(worker -> worker.process().destroy());
        for (Launched worker : workers) {
            worker.awaitExit(Launched.LONGEST);
        }
        workers.clear();
    }

    @AfterAll
    void stop() {
        if (grid != null) {
            grid.close();
        }
        machines.close();
    }

    private void startWorkers(int count, String upload) throws IOException {
        for (int i = 1; i <= count; i++) {
            workers.add(grid.startWorker("w" + i, machineOf.get(i), "--upload " + upload));
        }
        workers.forEach(Launched::awaitReady);
    }

    /** Returns everything that the source has sent, including packet headers, in copies of the input. */
    private double sentCopies() throws IOException {
        List<String> source = machineOf.get(0);
        String counters = Files.readAllLines(Path.of("/proc", source.get(source.size() - 1), "net/dev")).stream()
                .filter(line -> line.contains("eth0:"))
                .findAny()
                .orElseThrow();
        String sent = List.of(
                        counters.substring(counters.indexOf(':') + 1).trim().split(" +"))
                .get(8);
        return Double.parseDouble(sent) / (1 << 20) / MEBIBYTES;
    }

    private Outcome distribute(String upload) throws Exception {
        startWorkers(WORKERS, upload);
        Job job = grid.startJob(machineOf.get(0), Kind.FILE);
        job.run("warm " + WORKERS + " " + 2 * WORKERS);
        double before = sentCopies();
        long millis = job.run("read " + WORKERS + " " + 2 * WORKERS);
        var outcome = new Outcome(millis, sentCopies() - before);
        job.finish();
        stopWorkers();
        System.out.printf(
                "upload = %s: %d MiB reach %d workers at %d Mbit/s in %d ms, with %.2f copies from the source%n",
                upload, MEBIBYTES, WORKERS, MEGABITS, outcome.millis, outcome.copies);
        return outcome;
    }

    @Test
    void input_withUploads_sparesTheSource() throws Exception {
        Outcome shared = distribute("lan");
        Outcome alone = distribute("none");

        System.out.printf("All workers have the input %.1f times sooner%n", 1.0 * alone.millis / shared.millis);
        assertThat(alone.copies).isGreaterThanOrEqualTo(WORKERS);
        assertThat(shared.copies).isLessThanOrEqualTo(1.5);
    }

    @Test
    void input_workerIsKilledAndRestarted_isNotSentAgain() throws Exception {
        startWorkers(1, "lan");
        Job job = grid.startJob(machineOf.get(0), Kind.FILE);
        job.run("warm 1 1");
        double before = sentCopies();
        job.begin("read 1 1");
        await().atMost(Launched.LONGEST).pollInterval(Duration.ofMillis(20)).until(() -> sentCopies() - before > 0.7);

        Launched killed = workers.remove(0);
        killed.close();
        killed.awaitExit(Launched.LONGEST);
        startWorkers(1, "lan");

        job.await("read 1 1");
        job.finish();
        double copies = sentCopies() - before;
        System.out.printf("With a restart of the worker, the source has sent %.2f copies%n", copies);
        assertThat(copies).isLessThan(1.5);
    }

    @Test
    void input_withWorkersBehindNat_comesFromTheReachableWorker() throws Exception {
        Job job = grid.startJob(machineOf.get(0), Kind.FILE);
        startBehindNat("attic", "10.0.0.201");
        job.run("read 1 2");
        startWorkers(1, "lan"); // cannot reach the only holder
        job.run("read 2 4");

        double before = sentCopies();
        job.begin("read 3 6");
        startBehindNat("shed", "10.0.0.202");
        job.await("read 3 6");
        job.finish();
        double copies = sentCopies() - before;
        System.out.printf("For a worker behind NAT, the source has sent %.2f copies%n", copies);
        assertThat(copies).isLessThan(0.5);
    }

    private void startBehindNat(String name, String routerAddress) throws Exception {
        List<String> router = machines.add();
        List<String> behind = machines.add();
        Machines.plug(middle, "lan", router, routerAddress);
        Machines.hide(router, behind);
        keys.join(name, Set.of(Role.LENDER), TRACKER);
        workers.add(grid.startWorker(name, behind, "--upload lan"));
    }
}
