package org.gridspace.cli.system.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.examples.Walkthrough;
import org.gridspace.testkit.SourceCheckout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a grid that runs from the image and the files in {@code packaging/containers}, with one worker. */
abstract class ContainerGridContract {
    /** The programs that {@code ./gridspace test} installs from conda-forge. */
    static final Path PROGRAMS = Path.of(
            Objects.requireNonNullElse(System.getenv("XDG_CACHE_HOME"), System.getenv("HOME") + "/.cache"),
            "gridspace-tests/containers/bin");

    private static final int MEGABYTES = 6_144;

    /** Returns the host name of the tracker. */
    abstract String tracker();

    /**
     * Starts the grid from the folder {@code containers}, waits until its space has three replicas, and checks the worker's log.
     *
     * @param image the path of the image in the guest
     */
    abstract void startGrid(Guest guest, String image) throws Exception;

    /** Restarts each host, and waits until it is ready before restarting the next one. */
    abstract void restartHosts(Guest guest) throws InterruptedException;

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS) // each step has a limit of its own
    void grid_inContainers_runsTheReadmesProgramAndLosesNothingInARollingRestart(@TempDir Path folder)
            throws Exception {
        assumeTrue(Files.exists(PROGRAMS), "needs Kubernetes and Docker Compose from conda-forge");
        try (Guest guest = new Guest(folder, MEGABYTES)) {
            Launched image = guest.buildImage();
            guest.boot();
            guest.runBeside("""
                    cp -r '%1$s' .
                    '%1$s/keys.sh' %2$s containers/keys
                    mkdir -m 700 keys
                    tar -x -C keys -f containers/keys/tracker.tar
                    """.formatted(SourceCheckout.file("packaging/containers"), tracker()));
            startGrid(guest, guest.put(folder.resolve(Guest.outcome(image))));

            assertProgramRuns(guest, folder);
            assertRestartLosesNothing(guest);
        }
    }

    private void assertProgramRuns(Guest guest, Path folder) throws Exception {
        String source = Walkthrough.read("README.md").blockAfter("`MasterWorker.java`");
        Path program = Files.writeString(
                folder.resolve("MasterWorker.java"), source.replace("Grid.local(2)", "Grid.connect()"));

        assertThat(Guest.outcome(guest.startBeside(
                        null, "run", program.toString(), "--tracker", tracker() + ":4160", "--space", "jobs")))
                .isEqualTo("Sum of squares: 385");
    }

    private void assertRestartLosesNothing(Guest guest) throws InterruptedException {
        String space = "jini://" + tracker() + "/jobs";
        Launched writer = guest.startBeside(LedgerProgram.class, space, "0", "1000");
        Guest.awaitLine(writer, "0 4");
        restartHosts(guest);
        int before = writer.out().size();
        await().atMost(Duration.ofMinutes(10))
                .failFast(() -> assertThat(writer.process().isAlive())
                        .as("%s", writer.err())
                        .isTrue())
                .until(() -> writer.out().size() > before);
        writer.process().toHandle().destroyForcibly(); // keeps the output readable
        writer.awaitExit(Launched.LONGEST);

        var receipts = Guest.outcome(guest.startBeside(LedgerProgram.class, space, "audit"))
                .lines()
                .toList();
        assertThat(receipts)
                .hasSizeGreaterThanOrEqualTo(writer.out().size())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, receipts.size())
                        .mapToObj(number -> "0 " + number)
                        .toList());
    }
}
