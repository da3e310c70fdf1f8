package org.gridspace.server.replication.ratis;

import java.lang.ref.WeakReference;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Sends the log to a follower, or a snapshot if the log no longer has the entries that the follower needs. Ratis 3.3.0
 * retains each snapshot chunk until its reply timeout expires, so on a fast network it would keep the whole snapshot in
 * memory. All chunks therefore share {@link BufferedSnapshotChunks one buffer}. Confined to its own thread.
 */
final class FollowerAppender extends GrpcLogAppender {
    /** The buffer, reused if a transfer is retried. It is collected once Ratis has released the last chunk. */
    private WeakReference<byte[]> last = new WeakReference<>(null);

    FollowerAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String requestId, SnapshotInfo snapshot) {
        byte[] known = last.get();
        byte[] buffer = known != null ? known : BufferedSnapshotChunks.newBuffer();
        last = new WeakReference<>(buffer);
        return new BufferedSnapshotChunks(super.newInstallSnapshotRequests(requestId, snapshot), buffer);
    }
}
