package org.gridspace.cli.system.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import net.jini.core.lease.Lease;
import net.jini.space.JavaSpace05;
import org.gridspace.cli.system.Launched;
import org.gridspace.cli.system.storage.KeptGrid.Kept;
import org.gridspace.testkit.LiveDirectoryReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how a durable space recovers from a damaged log. */
class RestartIT {
    @TempDir
    Path folder;

    private KeptGrid grid;

    @BeforeEach
    void startTracker() {
        grid = new KeptGrid(folder);
    }

    @AfterEach
    void stop() {
        grid.close();
    }

    private Path log(String name) {
        return LiveDirectoryReader.files(grid.data(name).resolve("groups")).stream()
                .filter(file -> file.getFileName().toString().startsWith("log_"))
                .reduce((first, last) -> last)
                .orElseThrow();
    }

    private static long end(Path log) throws IOException {
        byte[] bytes = Files.readAllBytes(log);
        int end = bytes.length;
        while (bytes[end - 1] == 0) {
            end--;
        }
        return end;
    }

    private void killAfterWriting(int entries) throws Exception {
        Launched host = grid.host("kept");
        host.awaitReady();
        JavaSpace05 space = grid.find("kept");
        for (int i = 0; i < entries; i++) {
            space.write(new Kept(i, "all"), null, Lease.FOREVER);
        }
        host.kill();
        host.awaitExit(Duration.ofSeconds(10));
    }

    @Test
    void lastRecordTorn_isDroppedWithAWarning() throws Exception {
        killAfterWriting(20);
        Path log = log("kept");
        Files.delete(log.resolveSibling("../acknowledged")); // this file may lag behind after a power failure
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.setLength(end(log) - 3);
        }
        Launched again = grid.host("kept");
        again.awaitReady();

        assertThat(again.err())
                .filteredOn(line -> !line.contains("Starting space kept"))
                .hasSize(1)
                .allMatch(line -> line.contains("WARN") && line.contains("log_inprogress"));
        assertThat(grid.find("kept").read(new Kept(10, "all"), null, 0)).isNotNull();
    }

    @Test
    void earlierRecordDamaged_stopsTheStartUntilTheLossIsAccepted() throws Exception {
        killAfterWriting(20);
        Path log = log("kept");
        try (var file = new RandomAccessFile(log.toFile(), "rw")) {
            file.seek(end(log) / 2);
            int was = file.read();
            file.seek(end(log) / 2);
            file.write(was ^ 1);
        }
        byte[] before = Files.readAllBytes(log);
        Launched again = grid.host("kept");

        assertThat(again.awaitExit(Duration.ofSeconds(60))).isEqualTo(1);
        assertThat(again.err())
                .singleElement()
                .asString()
                .startsWith("gridspace space: entr")
                .contains(log + " at offset ")
                .contains("Restore the directory from a copy,"
                        + " or start with --accept-loss to discard all changes after log entry");
        assertThat(log).hasBinaryContent(before);

        grid.host("kept", "--accept-loss").awaitReady();
        assertThat(grid.find("kept").read(new Kept(0, "all"), null, 0)).isNotNull();
    }
}
