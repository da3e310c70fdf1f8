package org.gridspace.server.replication.peers;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.ProtoUtils;

/**
 * The members of a space that vote, as an entry of its log names them. The newest entry counts, whether or not it was ever decided: the other hosts may have gone on with it. Immutable.
 *
 * @param index that of the entry; -1 if there's none
 * @param hosts none if there's no entry
 */
public record Voters(long index, List<HostPeer> hosts) {
    public static final Voters NONE = new Voters(-1, List.of());

    public static Voters of(LogEntryProto entry) {
        return new Voters(
                entry.getIndex(),
                entry.getConfigurationEntry().getPeersList().stream()
                        .map(ProtoUtils::toRaftPeer)
                        .map(HostPeer::of)
                        .toList());
    }

    public Voters newest(Voters other) {
        return other.index > index ? other : this;
    }
}
