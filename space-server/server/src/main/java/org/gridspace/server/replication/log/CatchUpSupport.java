package org.gridspace.server.replication.log;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.statemachine.impl.FileListSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.gridspace.server.replication.disk.SnapshotFile;
import org.gridspace.server.replication.disk.SnapshotStore;
import org.gridspace.server.replication.ratis.LogRetention;
import org.gridspace.server.replication.ratis.SnapshotSource;
import org.gridspace.server.values.ValueFiles;

/** Keeps the files and log entries with which the other members of a space catch up. Thread-safe. */
final class CatchUpSupport {
    private static final Logger LOG = System.getLogger(CatchUpSupport.class.getName());
    private static final long PURGE_INTERVAL_MILLIS = 2_000;

    private final RatisLog log;
    private final SpaceStateMachine machine;
    private final HostServices host;
    private final LogRetention retention;
    private final AtomicBoolean purgeScheduled = new AtomicBoolean();

    CatchUpSupport(RatisLog log, SpaceStateMachine machine, HostServices host) {
        this.log = log;
        this.machine = machine;
        this.host = host;
        this.retention =
                new LogRetention(machine.snapshotStore(), () -> log.values().bytes());
    }

    LogRetention retention() {
        return retention;
    }

    /** Holds the newest snapshot and its value files. The snapshot is sent first, so it is open before it can be deleted. */
    SnapshotSource.Held holdSnapshot() throws IOException {
        ValueFiles values = log.values();
        ValueFiles.Hold whileChoosing = values.hold(host::inBackground);
        try (whileChoosing) {
            SnapshotFile snapshot = newestSnapshot();
            ValueFiles.Hold hold = values.hold(host::inBackground); // lists the files that exist after that snapshot
            var files = Stream.concat(Stream.of(snapshot.path()), hold.files().stream())
                    .map(SnapshotStore::withoutDigest);
            return new SnapshotSource.Held(
                    new FileListSnapshotInfo(files.toList(), snapshot.term(), snapshot.index()), hold::close);
        }
    }

    private SnapshotFile newestSnapshot() throws IOException {
        Path directory = machine.snapshotStore().directory();
        List<SnapshotFile> found = SnapshotStore.list(directory);
        if (found.isEmpty()) {
            throw new IOException(directory + " contains no snapshot");
        }
        return found.get(found.size() - 1);
    }

    /** Purges the log now, and again at intervals while it has entries that are kept only for other members. */
    void purgeLog() {
        try {
            if (machine.getLifeCycleState().isClosingOrClosed()) {
                return;
            }
            RaftServer.Division replica = machine.getServer().join().getDivision(machine.getGroupId());
            boolean isOpening = replica.getInfo().getLifeCycleState() != LifeCycle.State.RUNNING; // it has no log yet
            if (isOpening || retention.purge(replica)) {
                purgeLogSoon();
            }
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "space " + log.space() + ": cannot purge the log; will retry", e);
            purgeLogSoon();
        }
    }

    void purgeLogSoon() {
        if (!purgeScheduled.getAndSet(true)) {
            host.after(PURGE_INTERVAL_MILLIS, () -> {
                purgeScheduled.set(false);
                host.inBackground(this::purgeLog);
            });
        }
    }
}
