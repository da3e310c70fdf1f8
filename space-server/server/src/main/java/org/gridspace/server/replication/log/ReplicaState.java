package org.gridspace.server.replication.log;

import it.unimi.dsi.fastutil.longs.LongOpenHashSet;
import java.io.IOException;
import java.io.InputStream;
import java.util.TreeMap;
import org.gridspace.server.engine.SpaceEngine;
import org.gridspace.server.engine.command.Polling;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.disk.SnapshotFile;
import org.gridspace.server.replication.disk.StorageDamagedException;
import org.gridspace.server.replication.disk.VerifiedSnapshot;
import org.gridspace.server.service.EngineFactory;
import org.gridspace.server.values.Checkpoint;
import org.gridspace.server.values.ValueFiles;

/**
 * Captures and restores the state of a replica together with its files of large values. Confined to the space's thread, except
 * for {@link #values} and {@link #damage}.
 */
final class ReplicaState {
    private final RatisLog log;
    private final CommandLog.Replica replica;
    private final HostServices host;
    private volatile ValueFiles values;
    private volatile DamageHandler damage;

    ReplicaState(RatisLog log, CommandLog.Replica replica, HostServices host) {
        this.log = log;
        this.replica = replica;
        this.host = host;
        this.values = newValues();
        this.damage = new DamageHandler(log, replica, host, values);
    }

    private ValueFiles newValues() {
        var files = new ValueFiles(host.snapshots(log.space()), host.valueLimits());
        files.shareHeap(host::replicaCount);
        return files;
    }

    ValueFiles values() {
        return values;
    }

    DamageHandler damage() {
        return damage;
    }

    /** Prepares a replica that has no snapshot. Its entries queue behind this. May be called on any thread. */
    void startEmpty() throws IOException {
        takeOver(damage);
        log.execute(() -> replica.keepValuesIn(values), () -> {});
    }

    /** Closes the files, and returns the replica to the state before its first command. */
    void discard() {
        values.close();
        replica.adopt(EngineFactory.standard(Polling.DEFAULT).empty());
    }

    private void takeOver(DamageHandler handler) throws IOException {
        values.useDisk(host.disk()::measure);
        values.takeOver(handler);
    }

    long liveBytes() {
        return replica.liveBytes();
    }

    /** Captures a snapshot, which names the entries in the checkpoint's files instead of containing them. */
    CommandLog.Snapshot image(Checkpoint checkpoint) {
        return checkpoint.isEmpty() ? replica.image() : replica.shortImage(checkpoint::name);
    }

    void restore(VerifiedSnapshot snapshot) throws IOException {
        values.close();
        SpaceEngine loaded = snapshot.engine();
        values = loaded != null && loaded.values() instanceof ValueFiles files ? files : newValues();
        if (loaded != null) {
            replica.adopt(loaded);
        } else {
            read(snapshot.file());
        }
        var handler = new DamageHandler(log, replica, host, values);
        takeOver(handler);
        if (!values.missing().isEmpty()) {
            var lengths = new TreeMap<Long, Integer>();
            replica.lookUp(new LongOpenHashSet(values.missing()))
                    .heads()
                    .forEach((id, head) -> lengths.put(id, head.length()));
            values.damage().addPlaceholders(lengths);
        }
        damage = handler;
    }

    private void read(SnapshotFile snapshot) throws IOException {
        try (InputStream image = snapshot.image()) {
            replica.restore(image, values);
        } catch (IOException | RuntimeException e) {
            throw new StorageDamagedException(
                    snapshot.path(),
                    "its checksum is correct, but this release cannot read its contents (" + e + ")",
                    SnapshotFile.REMEDY);
        }
    }
}
