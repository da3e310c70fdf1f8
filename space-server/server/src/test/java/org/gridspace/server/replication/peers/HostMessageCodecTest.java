package org.gridspace.server.replication.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.junit.jupiter.api.Test;

/** Tests the encoding of the messages between hosts. */
class HostMessageCodecTest {
    /** The encoded size of the extension field count plus one extension field. */
    private static final int FACT_BYTES = 1 + 3 + Long.BYTES;

    private static HostPeer host(String address) {
        return new HostPeer(UUID.randomUUID().toString(), address, "[::1]:4711");
    }

    private final HostStatusMessage message = new HostStatusMessage(
            host("10.0.0.5:40211"),
            List.of(host("h:1"), host("h:2")),
            Map.of(UUID.randomUUID(), new ReplicaStatus(ReplicaStatus.State.DOUBTFUL, 3, 14)),
            new ExtensionFields(Map.of(ExtensionFields.ExtensionField.LEVEL, 2L)));

    private static byte[] bytes(HostStatusMessage message) throws IOException {
        return HostStatusMessage.FORMAT.stream(message).readAllBytes();
    }

    private static HostStatusMessage parse(byte[] bytes) {
        return HostStatusMessage.FORMAT.parse(new ByteArrayInputStream(bytes));
    }

    @Test
    void greeting_writtenAndRead_isTheSame() throws Exception {
        assertThat(parse(bytes(message))).isEqualTo(message);
    }

    @Test
    void roster_writtenAndRead_isTheSame() {
        var followers = List.of(
                new FollowerStatus(host("h:2"), true, 70, 1),
                new FollowerStatus(host("h:4"), false, 0, 0, new TransferRoom(60, 45)));
        var replicaSet = new ReplicaSet(host("h:1"), followers, 1, 2);
        assertThat(ReplicaSet.FORMAT.parse(ReplicaSet.FORMAT.stream(replicaSet)))
                .isEqualTo(replicaSet);
        var request = new ReplicaSet.Request(
                UUID.randomUUID(), new ReplicaSet.Change(UUID.randomUUID().toString(), host("h:3")), false);
        for (ReplicaSet.Request each : List.of(request, new ReplicaSet.Request(UUID.randomUUID(), null, true))) {
            assertThat(ReplicaSet.Request.FORMAT.parse(ReplicaSet.Request.FORMAT.stream(each)))
                    .isEqualTo(each);
        }
    }

    @Test
    void greeting_cutOffAnywhereOrOfAnotherVersion_isRefused() throws Exception {
        byte[] whole = bytes(message);
        int firstRelease = whole.length - FACT_BYTES;
        for (int length = 0; length < whole.length; length++) {
            byte[] part = Arrays.copyOf(whole, length);
            if (length != firstRelease) {
                assertThatThrownBy(() -> parse(part)).isInstanceOf(StatusRuntimeException.class);
            }
        }
        whole[0]++;
        assertThatThrownBy(() -> parse(whole)).hasMessageContaining("unsupported message version");
    }

    @Test
    void greeting_ofTheFirstRelease_saysNoFacts() throws Exception {
        byte[] whole = bytes(message);
        HostStatusMessage read = parse(Arrays.copyOf(whole, whole.length - FACT_BYTES));
        assertThat(read)
                .isEqualTo(new HostStatusMessage(
                        message.from(), message.others(), message.spaces(), ExtensionFields.NONE));
    }

    @Test
    void greeting_withAFactOfALaterRelease_isReadWithoutIt() throws Exception {
        byte[] whole = bytes(message);
        byte[] more = Arrays.copyOf(whole, whole.length + 5);
        more[whole.length - FACT_BYTES] = 2;
        System.arraycopy(new byte[] {(byte) 200, 0, 2, 7, 7}, 0, more, whole.length, 5);
        assertThat(parse(more)).isEqualTo(message);
    }

    /** A host name that java.net.URI rejects is resolved like any other. */
    @Test
    void greet_hostThatIsUnknownAndHasAnUnderscore_isUnreachable() {
        assertThatThrownBy(() -> new HostRpc(null).greet("no_such_host.invalid:1", message))
                .isInstanceOf(IOException.class)
                .hasMessage("no_such_host.invalid:1 does not respond")
                .hasStackTraceContaining("no such host");
    }

    @Test
    void greeting_withAnAddressThatIsNone_isRefused() throws Exception {
        byte[] bytes = bytes(new HostStatusMessage(host("unix:///tmp/x:1"), List.of(), Map.of(), ExtensionFields.NONE));
        assertThatThrownBy(() -> parse(bytes)).hasMessageContaining("the address of a replica host is invalid");
    }
}
