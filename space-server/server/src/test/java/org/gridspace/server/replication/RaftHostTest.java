package org.gridspace.server.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import org.gridspace.keys.Identity;
import org.gridspace.server.replication.disk.SnapshotEngineLoader;
import org.gridspace.testkit.PortReservations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RaftHostTest {
    @TempDir
    private Path directory;

    private static ServerSocket listening() throws Exception {
        return new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
    }

    @Test
    void open_portThatSomebodyTakesMeanwhile_takesAnotherOne() throws Exception {
        int free = PortReservations.reserve();
        try (ServerSocket quicker = listening()) {
            var found = new ArrayDeque<>(List.of(quicker.getLocalPort(), free));
            PortSelector ports = (address, preferred) -> found.remove();
            try (RaftHost host = RaftHost.open(
                    RaftHostConfig.in(directory, Durability.ASYNC, Identity.ANONYMOUS),
                    ports,
                    SnapshotEngineLoader.NONE)) {
                assertThat(host.address()).endsWith(":" + free);
            }
        }
    }

    @Test
    void open_portThatWasDemandedAndIsTaken_fails() throws Exception {
        try (ServerSocket taken = listening()) {
            RaftHostConfig config = RaftHostConfig.in(directory, Durability.ASYNC, Identity.ANONYMOUS)
                    .at("127.0.0.1", taken.getLocalPort());
            assertThatThrownBy(() -> RaftHost.open(config)).isInstanceOf(Exception.class);
        }
    }
}
