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

/**
 * Creates the Ratis files for a space that starts from a given state: a snapshot, a term, and a configuration with this
 * host as the only member. Stateless.
 */
public final class SpaceStorageInitializer {
    private static final long TERM = 1;
    private static final long INDEX = 0;

    private SpaceStorageInitializer() {}

    /** Creates the files in a directory that does not exist yet. */
    public static void initialize(Path directory, HostPeer self, CommandLog.Snapshot image) throws IOException {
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
        new RaftMembersFileBackup(current).begin(members);
        AtomicPropertiesFile.write(current, StorageCheck.META, vote);
        DirectorySync.force(directory);
    }
}
