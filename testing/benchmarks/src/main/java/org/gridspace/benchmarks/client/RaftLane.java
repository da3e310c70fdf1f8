package org.gridspace.benchmarks.client;

import java.io.IOException;
import java.net.URI;
import org.apache.ratis.client.RaftClient;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.gridspace.benchmarks.raft.BareGroup;

/** The Raft library's own client: a message of as many bytes as a call has, for a write and for a take. */
final class RaftLane implements Lane {
    private final RaftClient client;
    private final ByteString message = UnsafeByteOperations.unsafeWrap(new byte[TcpLane.PING_BYTES]);

    /** The address's path has the ports. */
    RaftLane(URI address) {
        client = RaftClient.newBuilder()
                .setRaftGroup(BareGroup.of(address.getPath().substring(1)))
                .setProperties(new RaftProperties())
                .build();
    }

    @Override
    public void write() throws IOException {
        RaftClientReply reply = client.io().send(Message.valueOf(message));
        if (!reply.isSuccess()) {
            throw new IOException("not written: " + reply);
        }
    }

    @Override
    public void take() throws IOException {
        write();
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}
