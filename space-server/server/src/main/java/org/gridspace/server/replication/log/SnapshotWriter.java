package org.gridspace.server.replication.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.SyncFailedException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.channels.ClosedChannelException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.DiskRoom;
import org.gridspace.server.replication.disk.SnapshotFile;
import org.gridspace.server.values.Checkpoint;
import org.gridspace.server.values.ValueFiles;

/**
 * Captures the state when the {@link SnapshotSchedule} says so, and writes it on another thread while the space keeps
 * running. Confined to the space's thread, except for the writing and the measuring.
 */
final class SnapshotWriter {
    private static final Logger LOG = System.getLogger(SnapshotWriter.class.getName());
    private static final long CHECK_MILLIS = 1_000;
    private static final long FOLLOWER_MILLIS = 10_000;
    private static final long LONGEST_RETRY_MILLIS = 60_000;
    private static final int ENTRIES_FOR_FOLLOWERS = 3;

    private final RatisLog log;
    private final SpaceStateMachine machine;
    private final HostServices host;
    private final SnapshotSchedule schedule;
    private final VoterDisks disks;
    private final LongSupplier logSinceNewest;
    private long appliedTerm;
    private long appliedIndex = -1;
    private long capturedIndex = -1;
    private boolean isComplete;
    private boolean writing;
    private boolean checking;
    private int entriesForFollowers;
    private long retryMillis = CHECK_MILLIS;
    private boolean isRetryPending;
    private boolean isClosed;
    private volatile boolean hasFailed;

    SnapshotWriter(RatisLog log, SpaceStateMachine machine, HostServices host) {
        this.log = log;
        this.machine = machine;
        this.host = host;
        this.schedule = new SnapshotSchedule(host.snapshotLogBytes());
        this.logSinceNewest = schedule::logSinceNewest;
        this.disks = new VoterDisks(
                () -> log.group().ownDisk(), log::askForDisks, log::after, schedule::logged, System::nanoTime);
    }

    /** Reserves disk space for the next snapshots, until {@link #close}. */
    void start() {
        host.disk().add(machine.snapshotStore().directory(), logSinceNewest);
    }

    void close() {
        isClosed = true;
        host.disk().remove(machine.snapshotStore().directory(), logSinceNewest);
    }

    VoterDisks disks() {
        return disks;
    }

    /** Records that the state has been restored from a snapshot of the given size. */
    void restored(long bytes) {
        schedule.restored(weight(bytes), machine.snapshotStore().folderBytes());
        isComplete = false;
        hasFailed = false;
    }

    /**
     * Counts an applied entry, and starts a snapshot if one is due. {@code cost} is the cost of replaying the entry, in
     * bytes; {@code complete} is false in the middle of a split batch.
     */
    void entryApplied(long term, long index, int cost, boolean complete) {
        appliedTerm = term;
        appliedIndex = index;
        isComplete = complete;
        schedule.addLog(cost);
        if (complete && !writing && schedule.isDueForLog(host.disk().latest())) {
            capture();
        }
        checkSoon();
    }

    /** A leader also frees its own disk while a follower's is low, because the follower needs its empty entries. */
    private DiskRoom disk() {
        return disks.orFullerVoter(host.disk().latest());
    }

    /** Measures the folder after a pause, if a snapshot may free some of it. An idle replica sets no timer. */
    private void checkSoon() {
        if (!checking && !writing && schedule.mayFree(log.state().liveBytes(), disk())) {
            checking = true;
            host.after(
                    CHECK_MILLIS,
                    () -> host.inBackground(() -> {
                        long bytes = machine.snapshotStore().folderBytes();
                        log.execute(() -> check(bytes), () -> {});
                    }));
        }
    }

    private void check(long folderBytes) {
        checking = false;
        if (writing || !isComplete || isClosed) {
            return;
        }
        if (!schedule.isDueToFree(folderBytes, log.state().liveBytes(), disk())) {
            schedule.checked(log.state().liveBytes());
        } else if (appliedIndex == capturedIndex) {
            log.appendEmptyEntry(); // two snapshots cannot end at the same entry
        } else {
            capture();
        }
        boolean isRunning = entriesForFollowers > 0;
        entriesForFollowers = log.group().isAlone() && !isRunning ? 0 : ENTRIES_FOR_FOLLOWERS;
        if (!isRunning && entriesForFollowers > 0) {
            log.after(FOLLOWER_MILLIS, this::appendForFollowers);
        }
    }

    /** Followers take their snapshots at other moments than the leader, and cannot append an entry between two. */
    private void appendForFollowers() {
        log.appendEmptyEntry();
        if (--entriesForFollowers > 0) {
            log.after(FOLLOWER_MILLIS, this::appendForFollowers);
        }
    }

    private long weight(long snapshotBytes) {
        return SnapshotSchedule.weight(snapshotBytes, log.values().bytes());
    }

    private void capture() {
        if (log.damage().isStateDoubtful()) {
            return;
        }
        long term = appliedTerm;
        long index = appliedIndex;
        long frozenAt = System.nanoTime();
        ValueFiles values = log.values();
        Checkpoint checkpoint = values.checkpoint();
        CommandLog.Snapshot image = log.state().image(checkpoint);
        long micros = TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - frozenAt);
        SnapshotSchedule.Capture capture = schedule.started(log.state().liveBytes());
        CommandLog.Snapshot afterValues = out -> {
            values.sync(checkpoint);
            image.writeTo(out);
        };
        writing = host.inBackground(() -> {
            if (write(values, term, index, afterValues, micros, capture)) {
                values.collect(checkpoint);
            }
        });
    }

    /** Returns whether the snapshot has been written. */
    private boolean write(
            ValueFiles values,
            long term,
            long index,
            CommandLog.Snapshot image,
            long frozenMicros,
            SnapshotSchedule.Capture capture) {
        long bytes = -1;
        try {
            long begun = System.nanoTime();
            Closeable lock = values.lockFolder();
            try (lock) {
                SnapshotFile snapshot = SnapshotFile.write(
                        machine.snapshotStore().directory(),
                        term,
                        index,
                        out -> image.writeTo(host.disk().sparingTheLog(out)));
                bytes = snapshot.bytes();
                machine.wrote(snapshot);
            }
            LOG.log(
                    Level.INFO,
                    "space " + log.space() + ": wrote a snapshot up to entry " + index + " (" + bytes
                            + " bytes, captured in " + frozenMicros + " µs, written in "
                            + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begun) + " ms)");
            log.group().snapshotWritten();
        } catch (SyncFailedException e) {
            log.failed(e);
        } catch (ClosedChannelException e) {
            LOG.log(Level.DEBUG, "space " + log.space() + ": a snapshot is dropped because the replica is closing", e);
        } catch (IOException | RuntimeException e) {
            LOG.log(
                    hasFailed ? Level.DEBUG : Level.WARNING,
                    "space " + log.space() + ": cannot write a snapshot; no data is lost, but the log keeps"
                            + " growing until a later attempt succeeds",
                    e);
        } finally {
            long size = bytes;
            log.execute(() -> written(index, capture, size), () -> {});
        }
        return bytes >= 0;
    }

    private void written(long index, SnapshotSchedule.Capture capture, long bytes) {
        writing = false;
        hasFailed = bytes < 0;
        if (bytes >= 0) {
            capturedIndex = index;
            schedule.written(capture, weight(bytes));
            retryMillis = CHECK_MILLIS;
        } else {
            retryLater();
        }
        checkSoon();
    }

    /** Repeats a failed snapshot after a growing pause, because no further entry may arrive to start one. */
    private void retryLater() {
        if (!isRetryPending) {
            isRetryPending = true;
            log.after(retryMillis, this::retry);
            retryMillis = Math.min(2 * retryMillis, LONGEST_RETRY_MILLIS);
        }
    }

    private void retry() {
        isRetryPending = false;
        if (!hasFailed || writing || isClosed) {
            return;
        }
        if (isComplete) {
            long inTwoSnapshots =
                    Math.max(0, log.state().liveBytes() - log.values().bytes());
            host.disk().makeRoomForSnapshot(inTwoSnapshots / 2);
            capture();
        } else {
            retryLater();
        }
    }
}
