package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.gridspace.vocabulary.HostPort;

/**
 * A host that keeps a replica, or could.
 *
 * @param id who it is, as {@code RaftHost.id} says there
 * @param address where other hosts reach it, as {@code RaftHost.address} says there: HOST:PORT
 * @param clients where clients find the space there: HOST:PORT
 */
public record HostPeer(String id, String address, String clients) {
    public static HostPeer of(RaftPeer peer) {
        String clients = peer.getClientAddress();
        return new HostPeer(peer.getId().toString(), peer.getAddress(), clients == null ? "" : clients);
    }

    /** Whether other hosts reached that one at the same address, and it is the same host. */
    public boolean isAtTheAddressOf(HostPeer other) {
        return id.equals(other.id) && address.equals(other.address);
    }

    void write(DataOutputStream out) throws IOException {
        HostFormat.write(out, UUID.fromString(id));
        out.writeUTF(address);
        out.writeUTF(clients);
    }

    static HostPeer read(DataInputStream in) throws IOException {
        return new HostPeer(HostFormat.id(in).toString(), place(in), place(in));
    }

    private static String place(DataInputStream in) throws IOException {
        String place = in.readUTF();
        try {
            return HostPort.parse(place).toString();
        } catch (IllegalArgumentException e) {
            throw new IOException("an address that is none", e);
        }
    }

    public RaftPeer toRaft(int priority, RaftPeerRole role) {
        return RaftPeer.newBuilder()
                .setId(id)
                .setAddress(address)
                .setClientAddress(clients)
                .setPriority(priority)
                .setStartupRole(role)
                .build();
    }
}
