package org.gridspace.server.replication.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.values.ValueLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostDiskTest {
    private static final int MIB = 1 << 20;

    @TempDir
    private Path folder;

    private long size = 64 * MIB;
    private long free = size;
    private HostDisk disk;

    @BeforeEach
    void open() {
        disk = new HostDisk(folder);
        disk.measureWith(() -> new CommandLog.Disk(free, size));
    }

    private void file(String name, int bytes) throws IOException {
        Files.write(folder.resolve(name), new byte[bytes]);
    }

    @Test
    void measure_reservesTwoSnapshotsLessTheFilesThatTheyReplace() throws IOException {
        disk.keepBallast();
        disk.add(folder, () -> 100);
        assertThat(disk.measure().promised()).isEqualTo(200);

        file("space-01-1.snapshot", 700);
        file("space-02-1.snapshot", 1_000);
        assertThat(disk.measure().promised()).isEqualTo(2 * 1_100 - 700);

        file("space-03-1.snapshot.unfinished", 300);
        assertThat(disk.measure().promised()).isEqualTo(2 * 1_100 - 700 - 300);
    }

    @Test
    void keepBallast_scalesWithTheDisk_andStaysSmallForASmallSpace() {
        disk.keepBallast();
        assertThat(folder.resolve("ballast")).hasSize(4 * MIB);

        size = 1L << 40;
        free = size;
        disk.keepBallast();
        assertThat(folder.resolve("ballast")).hasSize(8 * MIB);
    }

    @Test
    void keepBallast_onALowDisk_waitsForRoomThatWritesMayNotTake() {
        free = 11 * MIB;
        disk.keepBallast();
        assertThat(folder).isEmptyDirectory();
        assertThat(disk.latest().isLow()).isTrue();

        free = 12 * MIB;
        disk.keepBallast();
        assertThat(folder.resolve("ballast")).exists();
    }

    @Test
    void makeRoomForSnapshot_onAFullDisk_givesUpTheBallastUntilThereIsRoom() {
        disk.keepBallast();
        free = 0;
        disk.makeRoomForSnapshot(MIB);
        disk.keepBallast();
        assertThat(folder).isEmptyDirectory();
        assertThat(disk.hasMadeRoom()).isTrue();

        free = size;
        disk.keepBallast();
        assertThat(folder.resolve("ballast")).hasSize(4 * MIB);
    }

    @Test
    void makeRoomForSnapshot_whenThatWouldNotHelp_keepsTheBallast() {
        disk.keepBallast();
        disk.makeRoomForSnapshot(MIB);
        free = 0;
        disk.makeRoomForSnapshot(10 * MIB);

        assertThat(folder.resolve("ballast")).hasSize(4 * MIB);
    }

    @Test
    void close_deletesTheBallastForGood() {
        disk.keepBallast();
        disk.close(true);
        disk.keepBallast();

        assertThat(folder).isEmptyDirectory();
        assertThat(disk.hasMadeRoom()).isTrue();
    }

    @Test
    void close_afterAnotherProcessHasTakenOver_leavesItsBallast() {
        disk.keepBallast();
        disk.close(false);

        assertThat(folder.resolve("ballast")).exists();
        assertThat(disk.hasMadeRoom()).isFalse();
    }

    @Test
    void measure_ofADiskWithoutASize_limitsNothing() {
        size = 0;
        free = 0;
        disk.keepBallast();

        assertThat(disk.measure().afterLogging(MIB).isLow()).isFalse();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void valueFiles_onASmallDisk_areSmallerThanTheRoomForResults() {
        assertThat(ValueLimits.standard().on(disk.measure()).fileBytes()).isEqualTo(2 * MIB);
        size = 1L << 40;
        assertThat(ValueLimits.standard().on(disk.measure()).fileBytes()).isEqualTo(64 * MIB);
    }

    @Test
    void sparingTheLog_failsBeforeTheDiskIsFull() throws IOException {
        disk.measure();
        try (OutputStream out = disk.sparingTheLog(OutputStream.nullOutputStream())) {
            out.write(new byte[MIB]);
            free = 3 * MIB;
            assertThatIOException().isThrownBy(() -> out.write(new byte[MIB])).withMessageContaining("too full");
        }
    }
}
