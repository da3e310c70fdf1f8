package org.gridspace.server.replication.ratis;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.function.Function;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.gridspace.disk.TreeDeleter;
import org.gridspace.server.replication.disk.ReceivedSnapshots;
import org.jspecify.annotations.Nullable;

/**
 * Supervises the snapshots that a host receives. It refuses a snapshot that does not fit on the disk or is incomplete,
 * syncs each file, and deletes the files of a transfer that fails.
 *
 * <p>It passes a chunk to Ratis only when the next one has arrived, or the sender has finished. The sender in Ratis
 * 3.3.0 registers a chunk only after sending it, and abandons the whole transfer if the reply is faster. Immutable.
 *
 * @param groups returns the directory of a space's replica
 * @param admission is asked once for each transfer, when Ratis has accepted its first chunk
 */
public record SnapshotReceiver(Function<UUID, Path> groups, Admission admission) implements ServerInterceptor {
    private static final Logger LOG = System.getLogger(SnapshotReceiver.class.getName());
    private static final String METHOD =
            RaftServerProtocolServiceGrpc.getInstallSnapshotMethod().getFullMethodName();

    /** Decides whether a snapshot fits on the disk. */
    @FunctionalInterface
    public interface Admission {
        /** Throws to refuse a snapshot of the given size. */
        void requireRoom(UUID space, long bytes) throws IOException;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        ServerCall.Listener<Q> ratis = next.startCall(call, headers);
        return call.getMethodDescriptor().getFullMethodName().equals(METHOD) ? new Transfer<>(call, ratis) : ratis;
    }

    /** Handles one stream of chunks. gRPC calls it from one thread at a time. */
    private final class Transfer<Q> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, ?> call;
        private @Nullable Q waiting;
        /** The folder that Ratis has created for this transfer. */
        private @Nullable Path folder;

        Transfer(ServerCall<Q, ?> call, ServerCall.Listener<Q> ratis) {
            super(ratis);
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            if (waiting == null) {
                call.request(1); // each later chunk is requested when one is passed on
            }
            passOnWaiting();
            waiting = message;
        }

        @Override
        public void onHalfClose() {
            passOnWaiting();
            super.onHalfClose();
        }

        private void passOnWaiting() {
            Q message = waiting;
            waiting = null;
            if (message instanceof InstallSnapshotRequestProto request) {
                UUID space = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId())
                        .getUuid();
                try {
                    passOn(message, request.getSnapshotChunk(), space);
                } catch (IOException e) {
                    LOG.log(
                            Level.WARNING,
                            "space " + space + ": this replica cannot store the leader's snapshot, and stays behind"
                                    + " until a later attempt succeeds: " + e.getMessage());
                    throw Status.ABORTED.withCause(e).asRuntimeException();
                }
            }
        }

        private void passOn(Q message, SnapshotChunkProto chunk, UUID space) throws IOException {
            var received = new ReceivedSnapshots(groups.apply(space));
            UUID transfer = UUID.fromString(chunk.getRequestId());
            if (folder != null && (chunk.getDone() || chunk.getFileChunks(0).getOffset() == 0)) {
                received.sync();
            }
            if (folder != null && chunk.getDone()) {
                long bytes = received.bytes(transfer)
                        + chunk.getFileChunks(0).getData().size();
                if (bytes != chunk.getTotalSize()) {
                    throw new IOException(folder + " has " + bytes + " of " + chunk.getTotalSize() + " bytes");
                }
            }
            super.onMessage(message);
            if (folder == null && Files.exists(received.folder(transfer))) { // Ratis has accepted the sender as leader
                folder = received.folder(transfer);
                received.deleteAllBut(transfer);
                admission.requireRoom(space, chunk.getTotalSize());
            }
        }

        @Override
        public void onCancel() {
            deleteFolder();
            super.onCancel();
        }

        @Override
        public void onComplete() {
            deleteFolder();
            super.onComplete();
        }

        /** Deletes the received files, unless Ratis has installed them. What remains is deleted by the next transfer. */
        private void deleteFolder() {
            if (folder != null) {
                TreeDeleter.tryDelete(folder);
            }
        }
    }
}
