package org.gridspace.server.replication.peers;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.gridspace.vocabulary.HostPort;

/**
 * Identifies a host that stores, or could store, a replica.
 *
 * @param id the host's {@code RaftHost.id}
 * @param address the {@code HOST:PORT} at which other hosts reach it, which is its {@code RaftHost.address}
 * @param clients the {@code HOST:PORT} at which clients reach its spaces
 */
public record HostPeer(String id, String address, String clients) {
    public static HostPeer of(RaftPeer peer) {
        String clients = peer.getClientAddress();
        return new HostPeer(peer.getId().toString(), peer.getAddress(), clients == null ? "" : clients);
    }

    /** Returns whether the other value has the same host ID and replication address. */
    public boolean hasSameIdAndAddress(HostPeer other) {
        return id.equals(other.id) && address.equals(other.address);
    }

    void write(DataOutputStream out) throws IOException {
        HostMessageCodec.write(out, UUID.fromString(id));
        out.writeUTF(address);
        out.writeUTF(clients);
    }

    static HostPeer read(DataInputStream in) throws IOException {
        return new HostPeer(HostMessageCodec.id(in).toString(), place(in), place(in));
    }

    private static String place(DataInputStream in) throws IOException {
        String place = in.readUTF();
        try {
            return HostPort.parse(place).toString();
        } catch (IllegalArgumentException e) {
            throw new IOException("the address of a replica host is invalid", e);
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
