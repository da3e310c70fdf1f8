package org.gridspace.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import org.gridspace.disk.Os;
import org.gridspace.disk.UserFolder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SocketOwnersTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Identity PRIVATE = Identity.ANONYMOUS.asPrivate();

    @BeforeEach
    void requireLinux() {
        assumeTrue(Os.isLinux(), "only Linux lists its sockets");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofClient_socketOfEitherFamily_isThisUser(boolean isIpv4Only) throws IOException {
        try (var server = new ServerSocket(0, 1, LOOPBACK);
                var client = isIpv4Only ? SocketChannel.open(StandardProtocolFamily.INET) : SocketChannel.open()) {
            client.connect(server.getLocalSocketAddress());
            client.shutdownOutput();

            assertThat(SocketOwners.ofClient(server.getLocalSocketAddress(), client.getLocalAddress()))
                    .contains(UserFolder.user());
            assertThat(PRIVATE.excludes(server.getLocalSocketAddress(), client.getLocalAddress()))
                    .isFalse();
        }
    }

    @Test
    void excludes_clientThatHasClosedItsSocket_isTrueEvenForRoot() throws IOException {
        try (var server = new ServerSocket(0, 1, LOOPBACK)) {
            SocketChannel.open(server.getLocalSocketAddress()).close();
            try (var accepted = server.accept()) {
                assertThat(PRIVATE.excludes(accepted.getLocalSocketAddress(), accepted.getRemoteSocketAddress()))
                        .isTrue();
                assertThat(Identity.ANONYMOUS.excludes(
                                accepted.getLocalSocketAddress(), accepted.getRemoteSocketAddress()))
                        .isTrue();
                assertThat(Identity.INSECURE.excludes(
                                accepted.getLocalSocketAddress(), accepted.getRemoteSocketAddress()))
                        .isFalse();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofListener_socketOfEitherFamily_isThisUserUntilItCloses(boolean isIpv4Only) throws IOException {
        InetSocketAddress address;
        try (var server =
                isIpv4Only ? ServerSocketChannel.open(StandardProtocolFamily.INET) : ServerSocketChannel.open()) {
            address = (InetSocketAddress)
                    server.bind(new InetSocketAddress("127.0.0.77", 0)).getLocalAddress();

            assertThat(SocketOwners.ofListener(address)).contains(UserFolder.user());
        }
        assertThat(SocketOwners.ofListener(address)).isEqualTo(Optional.empty());
    }
}
