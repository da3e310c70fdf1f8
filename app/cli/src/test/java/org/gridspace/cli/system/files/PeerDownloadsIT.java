package org.gridspace.cli.system.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.gridspace.cli.system.LargeDataGrid;
import org.gridspace.cli.system.LargeDataGrid.Job;
import org.gridspace.cli.system.LargeDataProgram.Kind;
import org.gridspace.cli.system.Launched;
import org.gridspace.disk.Os;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sends large data to eight worker processes. {@code -Dgridspace.test.mebibytes} sets its size. */
@Tag("alone")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("checkstyle:RegexpSinglelineJava") // the figures belong in the test's log
class PeerDownloadsIT {
    private static final int WORKERS = 8;
    private static final int MEBIBYTES = Integer.getInteger("gridspace.test.mebibytes", 32);
    private static final long BYTES = (long) MEBIBYTES << 20;
    private static final String FROM_HOSTS = "gridspace_worker_downloaded_bytes_total{source=\"hosts\"}";
    private static final String FROM_PEERS = "gridspace_worker_downloaded_bytes_total{source=\"peers\"}";
    private static final String UPLOADED = "gridspace_worker_uploaded_bytes_total";

    private final List<Worker> workers = new ArrayList<>();
    private LargeDataGrid grid;

    private record Worker(String name, Launched process) {
        long metric(String series) {
            process.awaitOut("Metrics: ");
            String uri = process.out().get(1).substring("Metrics: ".length());
            try (InputStream in =
                    URI.create(uri).toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
                return new String(in.readAllBytes(), UTF_8)
                        .lines()
                        .filter(line -> line.startsWith(series + " "))
                        .mapToLong(line -> (long) Double.parseDouble(line.substring(series.length())))
                        .findAny()
                        .orElseThrow();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        grid = new LargeDataGrid(folder, MEBIBYTES, "127.0.0.1:" + PortReservations.reserve());
        grid.startSource(List.of());
        for (int i = 0; i < WORKERS; i++) {
            workers.add(new Worker("w" + i, grid.startWorker("w" + i, List.of(), "--metrics-port 0")));
        }
        workers.forEach(worker -> worker.process.awaitReady());
    }

    @AfterAll
    void stop() {
        grid.close();
    }

    private long total(String series) {
        return workers.stream().mapToLong(worker -> worker.metric(series)).sum();
    }

    @Order(1)
    @ParameterizedTest
    @EnumSource(names = {"FILE", "BROADCAST", "CLASS_PATH"})
    void job_onEightWorkers_takesAtMostOneAndAHalfCopiesFromTheSource(Kind kind) throws Exception {
        Job job = grid.startJob(List.of(), kind);
        if (kind != Kind.CLASS_PATH) {
            job.run("warm 8 16"); // brings the test classes to the workers
        }
        long hostsBefore = total(FROM_HOSTS);
        long peersBefore = total(FROM_PEERS);
        long uploadedBefore = total(UPLOADED);

        long millis = job.run("read 8 16");
        job.finish();

        long fromHosts = total(FROM_HOSTS) - hostsBefore;
        System.out.printf(
                "%s of %d MiB: %.2f copies from the source, %d ms%n", kind, MEBIBYTES, 1.0 * fromHosts / BYTES, millis);
        assertThat(fromHosts).isBetween(BYTES, BYTES * 3 / 2);
        assertThat(total(FROM_PEERS) - peersBefore).isGreaterThanOrEqualTo(WORKERS * BYTES - fromHosts);
        assertThat(total(UPLOADED) - uploadedBefore).isGreaterThanOrEqualTo(WORKERS * BYTES - fromHosts);
    }

    /** A folder is served from its archive, so a worker can send wrong bytes while its own tasks read the right ones. */
    @Order(2)
    @Test
    void job_withALyingAStalledAndAKilledPeer_isCorrect() throws Exception {
        Job job = grid.startJob(List.of(), Kind.FOLDER);
        job.run("read 3 3");
        List<Worker> holders =
                workers.stream().filter(worker -> !archivesOf(worker).isEmpty()).toList();
        assertThat(holders).hasSizeBetween(3, WORKERS - 1);
        damage(archivesOf(holders.get(0)).get(0));
        holders.get(1).process.signal("STOP");
        Worker killed = holders.get(2);
        long uploadedBefore = killed.metric(UPLOADED);

        job.begin("read 6 12");
        await().atMost(Launched.LONGEST)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> killed.metric(UPLOADED) > uploadedBefore
                        || job.program().out().size() > 1
                        || !job.program().process().isAlive());
        killed.process.close();

        System.out.printf("With three faulty peers: %d ms%n", job.await("read 6 12"));
        job.finish();
        assertThat(workers.stream().flatMap(worker -> worker.process.err().stream()))
                .anyMatch(line -> line.contains("sent wrong data"));
    }

    private List<Path> archivesOf(Worker worker) {
        try (Stream<Path> all = Files.list(grid.cacheOf(worker.name))) {
            Path inputs = all.filter(each -> each.getFileName().toString().startsWith("gridspace-cache-"))
                    .findAny()
                    .orElseThrow()
                    .resolve("inputs");
            try (Stream<Path> places = Files.list(Os.setMode(inputs, "rwx--x--x"))) {
                return places.map(place -> place.resolve(".download"))
                        .filter(file -> file.toFile().length() >= BYTES)
                        .toList();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Changes one byte in each chunk. */
    private static void damage(Path archive) throws IOException {
        try (var file = new RandomAccessFile(archive.toFile(), "rw")) {
            for (long at = 0; at < file.length(); at += 1 << 20) {
                file.seek(at);
                int old = file.read();
                file.seek(at);
                file.write(~old);
            }
        }
    }
}
