package org.gridspace.server.replication.log;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import org.gridspace.server.replication.peers.HostPeer;

/** What a host does for its logs. Thread-safe. */
public interface HostServices {
    /** Where the snapshots of a space are. */
    Path snapshots(UUID space);

    /** These hosts keep the space from here on. */
    void membersAre(UUID space, List<HostPeer> members) throws IOException;

    /** The newest level of a space that this host can follow. */
    int level();

    /** Whether entries count before they have been forced to the disk. */
    boolean forcesLater();

    /** How many batches may be on their way. */
    int pipeline();

    /** After so many bytes of log comes a snapshot. */
    long snapshotLogBytes();

    /** Whether the host closes, and all of its logs with it. */
    boolean isClosing();

    /** Runs a task on a thread of the host's after that time; not if the host has closed. */
    void after(long millis, Runnable task);

    /** Runs a task that may take long, on a thread of the host's; false if the host has closed. */
    boolean inBackground(Runnable task);
}
