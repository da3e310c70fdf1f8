package org.gridspace.benchmarks.scale;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.gridspace.benchmarks.scale.ConnectionTable.Connection;
import org.junit.jupiter.api.Test;

class ConnectionTableTest {
    private static final int SERVER = 300;

    @Test
    void openedSince_openAndClosedConnections_hasEachOnce() throws IOException {
        try (AddressBlock addresses = AddressBlock.claim();
                var server = new ServerSocket(0, 0, InetAddress.getByName(addresses.text(SERVER)))) {
            connectAndClose(server);
            ConnectionTable before = ConnectionTable.read(addresses);
            Connection brief = connectAndClose(server);
            try (var client = new Socket(server.getInetAddress(), server.getLocalPort())) {
                var lasting = new Connection(SERVER, server.getLocalPort(), client.getLocalPort());

                ConnectionTable after = ConnectionTable.read(addresses);

                assertThat(after.openedSince(before)).containsExactlyInAnyOrder(brief, lasting);
                assertThat(after.open()).containsOnlyKeys(lasting);
            }
        }
    }

    private static Connection connectAndClose(ServerSocket server) throws IOException {
        try (var client = new Socket(server.getInetAddress(), server.getLocalPort())) {
            server.accept().close();
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            return new Connection(SERVER, server.getLocalPort(), client.getLocalPort());
        }
    }
}
