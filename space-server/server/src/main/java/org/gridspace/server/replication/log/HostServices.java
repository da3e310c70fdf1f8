package org.gridspace.server.replication.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.gridspace.server.replication.disk.HostDisk;
import org.gridspace.server.replication.peers.EntryCopies;
import org.gridspace.server.replication.peers.HostPeer;
import org.gridspace.server.values.ValueLimits;

/** The services and settings that a host provides to the logs of its spaces. Thread-safe. */
public interface HostServices {
    /** Returns the directory of a space's snapshots. */
    Path snapshots(UUID space);

    /** Returns the disk of the host's data directory. */
    HostDisk disk();

    /** Records the current members of a space. */
    void recordMembers(UUID space, List<HostPeer> members) throws IOException;

    /** Returns the highest feature level that this host supports. */
    int level();

    /** Returns whether entries count as written before they are synced to disk. */
    boolean syncsLazily();

    /** Returns the maximum number of batches in flight. */
    int pipeline();

    /** Returns the log growth, in bytes, that triggers a snapshot. */
    long snapshotLogBytes();

    /** Returns the sizes by which large values are stored. */
    default ValueLimits valueLimits() {
        return ValueLimits.standard();
    }

    /** Returns the number of replicas on the host. */
    default int replicaCount() {
        return 1;
    }

    /** Returns whether the host removes the entries whose large values no replica can read. */
    default boolean acceptsLoss() {
        return false;
    }

    /** Returns the other members of a space, as far as they are known. */
    default List<EntryCopies.Source> entrySources(UUID space) {
        return List.of();
    }

    /** Records that the leader must rebuild this host's replica of a space after the next start. */
    default void markDoubtful(UUID space) throws IOException {}

    /** Returns whether the host is closing, together with all its logs. */
    boolean isClosing();

    /** Runs a task on a host thread after the given delay, unless the host has closed. */
    void after(long millis, Runnable task);

    /** Runs a potentially slow task on a host thread. Returns false if the host has closed. */
    boolean inBackground(Runnable task);
}
