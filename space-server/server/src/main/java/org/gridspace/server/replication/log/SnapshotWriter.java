package org.gridspace.server.replication.log;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.TimeUnit;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.SnapshotFile;

/**
 * Decides when a snapshot is made, has the state frozen, and has it written by another thread while the space goes on. Confined to
 * the space's thread, except for the writing.
 */
final class SnapshotWriter {
    private static final Logger LOG = System.getLogger(SnapshotWriter.class.getName());

    private final RatisLog log;
    private final SpaceMachine machine;
    private final HostServices host;
    private long logBytes;
    private long lastBytes;
    private boolean writing;

    SnapshotWriter(RatisLog log, SpaceMachine machine, HostServices host) {
        this.log = log;
        this.machine = machine;
        this.host = host;
    }

    /** The state comes from a snapshot of this size. */
    void restored(long bytes) {
        logBytes = 0;
        lastBytes = bytes;
    }

    /** An entry was applied that costs this much to be applied again; {@code complete} if the state needs no earlier entry any more. */
    void grown(long term, long index, int cost, boolean complete) {
        logBytes += cost;
        if (logBytes < Math.max(host.snapshotLogBytes(), lastBytes / 4) || writing || !complete) {
            return;
        }
        long frozenAt = System.nanoTime();
        CommandLog.Image image = log.image();
        long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - frozenAt);
        logBytes = 0;
        writing = host.inBackground(() -> write(term, index, image, micros));
    }

    private void write(long term, long index, CommandLog.Image image, long frozenMicros) {
        long bytes = -1;
        try {
            long begun = System.nanoTime();
            SnapshotFile snapshot = SnapshotFile.write(machine.shelf().directory(), term, index, image);
            bytes = snapshot.bytes();
            LOG.log(
                    Level.INFO,
                    "space " + log.space() + ": snapshot up to entry " + index + ", " + bytes + " bytes, frozen in "
                            + frozenMicros + " µs, written in "
                            + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun) + " ms");
            machine.wrote(snapshot);
            log.group().snapshotWritten();
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    Level.WARNING,
                    "space " + log.space()
                            + ": no snapshot could be written; the log stays, and it is tried again later",
                    e);
        } finally {
            long size = bytes;
            log.execute(() -> written(size), () -> {});
        }
    }

    private void written(long bytes) {
        writing = false;
        if (bytes >= 0) {
            lastBytes = bytes;
        }
    }
}
