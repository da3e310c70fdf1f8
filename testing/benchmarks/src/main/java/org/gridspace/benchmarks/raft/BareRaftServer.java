package org.gridspace.benchmarks.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/**
 * Main class of one Raft server, tuned for performance, that forces every message to disk. The arguments are the ports
 * of all servers, the index of this server, and its data directory.
 */
public final class BareRaftServer {
    private static final SizeInBytes WRITE_BUFFER = SizeInBytes.valueOf("2MB");
    private static final SizeInBytes MAX_APPEND_SIZE = SizeInBytes.valueOf("1MB");
    private static final int MAX_QUEUED_WRITES = 65_536;
    private static final int FORCE_SYNC_INTERVAL = 4_096;

    private BareRaftServer() {}

    /** Starts the server and returns. */
    public static void main(String[] args) throws IOException {
        RaftGroup group = LoopbackRaftGroup.of(args[0]);
        int number = Integer.parseInt(args[1]);
        RaftServer.newBuilder()
                .setServerId(LoopbackRaftGroup.member(number))
                .setGroup(group)
                .setStateMachine(new NoOpStateMachine())
                .setProperties(properties(Path.of(args[2]), LoopbackRaftGroup.ports(args[0])[number]))
                .build()
                .start();
    }

    private static RaftProperties properties(Path folder, int port) {
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(folder.toFile()));
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(properties, port);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.setForceSyncNum(properties, FORCE_SYNC_INTERVAL);
        RaftServerConfigKeys.Log.setWriteBufferSize(properties, WRITE_BUFFER);
        RaftServerConfigKeys.Log.setQueueElementLimit(properties, MAX_QUEUED_WRITES);
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, MAX_APPEND_SIZE);
        RaftServerConfigKeys.Write.setElementLimit(properties, MAX_QUEUED_WRITES);
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.valueOf(4, TimeUnit.SECONDS));
        return properties;
    }

    /** A state machine that ignores all messages. */
    private static final class NoOpStateMachine extends BaseStateMachine {
        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            updateLastAppliedTermIndex(
                    transaction.getLogEntry().getTerm(),
                    transaction.getLogEntry().getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
    }
}
