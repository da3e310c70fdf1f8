package org.gridspace.server.replication.ratis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.proto.RaftProtos.FileChunkProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto.SnapshotChunkProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.grpc.RaftServerProtocolServiceGrpc;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.util.ProtoUtils;
import org.gridspace.server.replication.disk.ReceivedSnapshots;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends snapshots that consist of three files of one byte each to a stand-in for Ratis. */
class SnapshotReceiverTest {
    private static final int FILES = 3;

    private final UUID transfer = UUID.randomUUID();
    private final List<Integer> passedOn = new ArrayList<>();
    private boolean accepts = true;
    private long freeBytes = FILES;

    @TempDir
    private Path group;

    private Path folder;
    private ServerCall.Listener<InstallSnapshotRequestProto> stream;

    @BeforeEach
    void openStream() {
        folder = new ReceivedSnapshots(group).folder(transfer);
        stream = new SnapshotReceiver(space -> group, this::requireRoom)
                .interceptCall(new Call(), new Metadata(), (call, headers) -> new Ratis());
    }

    @Test
    void chunk_isPassedOnOnlyAfterTheNextOrTheEnd() {
        send(0);
        assertThat(passedOn).isEmpty();
        send(1, 2);
        assertThat(passedOn).containsExactly(0, 1);
        stream.onHalfClose();
        assertThat(passedOn).containsExactly(0, 1, 2);
    }

    @Test
    void digestFile_whenTheNextFileBegins_isDeleted() {
        send(0, 1, 2);

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("0", "1", "1.md5");
    }

    @Test
    void transfer_cancelled_leavesNoFiles() {
        send(0, 1);
        assertThat(folder).isNotEmptyDirectory();

        stream.onCancel();

        assertThat(folder).doesNotExist();
    }

    @Test
    void transfer_thatLacksAFile_isNotInstalled() throws IOException {
        send(0, 1, 2);
        Files.delete(folder.resolve("0"));

        assertThatThrownBy(stream::onHalfClose).rootCause().hasMessageContaining("2 of 3 bytes");
        stream.onComplete();

        assertThat(passedOn).containsExactly(0, 1);
        assertThat(folder).doesNotExist();
    }

    @Test
    void transfer_largerThanTheDisk_isRefusedAtOnce() {
        freeBytes = FILES - 1;

        assertThatThrownBy(() -> send(0, 1)).rootCause().hasMessage("no room");
    }

    @Test
    void transfer_accepted_deletesTheFilesOfEarlierOnes() throws IOException {
        Path earlier = Files.createDirectories(new ReceivedSnapshots(group).folder(UUID.randomUUID()));

        send(0, 1);

        assertThat(earlier).doesNotExist();
    }

    @Test
    void transfer_ofAFormerLeader_leavesTheCurrentOneAlone() throws IOException {
        Path current = Files.createDirectories(new ReceivedSnapshots(group).folder(UUID.randomUUID()));
        accepts = false;

        send(0, 1, 2);
        stream.onCancel();

        assertThat(current).exists();
    }

    private void requireRoom(UUID space, long bytes) throws IOException {
        if (bytes > freeBytes) {
            throw new IOException("no room");
        }
    }

    private void send(int... indexes) {
        for (int index : indexes) {
            stream.onMessage(InstallSnapshotRequestProto.newBuilder()
                    .setServerRequest(RaftRpcRequestProto.newBuilder()
                            .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(RaftGroupId.randomId())))
                    .setSnapshotChunk(SnapshotChunkProto.newBuilder()
                            .setRequestId(transfer.toString())
                            .setRequestIndex(index)
                            .setTotalSize(FILES)
                            .setDone(index == FILES - 1)
                            .addFileChunks(FileChunkProto.newBuilder().setData(ByteString.copyFrom(new byte[1]))))
                    .build());
        }
    }

    private final class Ratis extends ServerCall.Listener<InstallSnapshotRequestProto> {
        @Override
        public void onMessage(InstallSnapshotRequestProto request) {
            int index = request.getSnapshotChunk().getRequestIndex();
            passedOn.add(index);
            try {
                if (accepts) {
                    Files.write(Files.createDirectories(folder).resolve("" + index), new byte[1]);
                    Files.write(folder.resolve(index + ".md5"), new byte[32]);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static final class Call extends ServerCall<InstallSnapshotRequestProto, InstallSnapshotReplyProto> {
        @Override
        public MethodDescriptor<InstallSnapshotRequestProto, InstallSnapshotReplyProto> getMethodDescriptor() {
            return RaftServerProtocolServiceGrpc.getInstallSnapshotMethod();
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(InstallSnapshotReplyProto reply) {}

        @Override
        public void close(Status status, Metadata trailers) {}

        @Override
        public boolean isCancelled() {
            return false;
        }
    }
}
