package org.gridspace.server.replication.ratis;

import java.lang.ref.WeakReference;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.statemachine.SnapshotInfo;

/**
 * Sends a follower the log, or a snapshot if the log doesn't go back far enough. Ratis 3.3.0 keeps each piece of a snapshot until the time for its
 * answer is over, which is all of it if the network is quick: so all pieces lie in {@link SnapshotPieces one buffer}. Confined to its own thread.
 */
final class FollowerAppender extends GrpcLogAppender {
    /** The same for the next attempt if one fails; it goes when Ratis has forgotten the last piece. */
    private WeakReference<byte[]> last = new WeakReference<>(null);

    FollowerAppender(RaftServer.Division server, LeaderState state, FollowerInfo follower) {
        super(server, state, follower);
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String requestId, SnapshotInfo snapshot) {
        byte[] known = last.get();
        byte[] buffer = known != null ? known : SnapshotPieces.newBuffer();
        last = new WeakReference<>(buffer);
        return new SnapshotPieces(super.newInstallSnapshotRequests(requestId, snapshot), buffer);
    }
}
