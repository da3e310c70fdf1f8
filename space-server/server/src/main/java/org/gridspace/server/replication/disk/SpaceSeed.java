package org.gridspace.server.replication.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.replication.peers.HostPeer;

/** Lays down what a host would keep of a space that has been there for a while, in Ratis' files: a snapshot, a term, and this host as the only member. Stateless. */
public final class SpaceSeed {
    private static final long TERM = 1;
    private static final long INDEX = 0;

    private SpaceSeed() {}

    /** Into a directory that isn't there. */
    public static void sow(Path directory, HostPeer self, CommandLog.Image image) throws IOException {
        Path snapshots = Files.createDirectories(directory.resolve("sm"));
        Path current = Files.createDirectories(directory.resolve(StorageCheck.CURRENT));
        SnapshotFile.write(snapshots, TERM, INDEX, image);
        var vote = new Properties();
        vote.setProperty("term", Long.toString(TERM));
        vote.setProperty("votedFor", "");
        LogEntryProto members = LogEntryProto.newBuilder()
                .setTerm(TERM)
                .setIndex(INDEX)
                .setConfigurationEntry(RaftConfigurationProto.newBuilder()
                        .addPeers(self.toRaft(0, RaftPeerRole.FOLLOWER).getRaftPeerProto()))
                .build();
        new MembersFile(current).begin(members);
        WholeFile.write(current, StorageCheck.META, vote);
        FolderForce.force(directory);
    }
}
