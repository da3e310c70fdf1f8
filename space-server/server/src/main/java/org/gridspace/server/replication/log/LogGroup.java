package org.gridspace.server.replication.log;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.gridspace.server.log.CommandLog.Member;
import org.gridspace.server.log.DiskRoom;

/** Connects a {@link RatisLog} to its Raft group. {@code RaftHost} provides the implementation for Ratis. */
public interface LogGroup {
    /** Opens the group in the background. */
    void open();

    /** Writes an entry. The future fails or yields false if the outcome is unknown. */
    CompletableFuture<Boolean> write(ByteString entry, SpaceStateMachine.EntryMessage message) throws IOException;

    /** Returns whether this replica is the only member. */
    boolean isAlone();

    /** Returns whether this replica believes that it is the leader. */
    boolean leads();

    /** Returns whether this replica has heard from a leader on another host. */
    boolean hasOtherLeader();

    /** Runs the task, on any thread, once a majority has confirmed that this replica is the leader. */
    void prove(Runnable proven);

    /** Cancels the pending leadership confirmations. */
    void forget();

    /** Returns the replicas of the space. */
    List<Member> members();

    /** Measures the disk of this host. */
    DiskRoom ownDisk();

    /** Asks the other voters for the room on their disks, and returns the replies that arrive. Blocks. */
    List<DiskRoom> otherDisks();

    /** Notifies the group that a snapshot has been written. */
    void snapshotWritten();

    /** Called when the group has stopped by itself: this host was removed, or it failed with {@code otherwise}. */
    void ended(Exception otherwise);

    /** Closes the group in the background. */
    void close();
}
