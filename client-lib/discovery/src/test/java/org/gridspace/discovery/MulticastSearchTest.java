package org.gridspace.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.jini.discovery.Discovery;
import com.sun.jini.discovery.EncodeIterator;
import com.sun.jini.discovery.MulticastAnnouncement;
import com.sun.jini.discovery.MulticastAnnouncementEncoder;
import com.sun.jini.discovery.plaintext.Server;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import net.jini.core.constraint.InvocationConstraints;
import net.jini.core.lookup.ServiceID;
import net.jini.discovery.Constants;
import org.gridspace.river.multicast.GroupSocket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MulticastSearchTest {
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final String group = "test-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
    private final Set<TrackerAddress> heard = ConcurrentHashMap.newKeySet();

    private static void announce(GroupSocket socket, Discovery protocol, int port, String group) throws IOException {
        var announcement =
                new MulticastAnnouncement(1, GridNetwork.LOOPBACK, port, new String[] {group}, new ServiceID(1, port));
        EncodeIterator packets = protocol.encodeMulticastAnnouncement(announcement, 512, InvocationConstraints.EMPTY);
        while (packets.hasNext()) {
            for (DatagramPacket packet : packets.next()) {
                socket.send(packet);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void announcement_ofEitherVersion_isHeardByItsGroup(int version) throws Exception {
        Discovery protocol = version == 1
                ? Discovery.getProtocol1()
                : Discovery.getProtocol2(
                        null, null, new MulticastAnnouncementEncoder[] {new Server()}, null, null, null);
        GridNetwork network = new GridNetwork(List.of(), List.of(group), GridNetwork.LOOPBACK, false);
        try (var search = new MulticastSearch(network, Set.of(group), heard::add);
                var socket = new GroupSocket()) {
            assertThat(search).isNotNull();
            socket.setNetworkInterface(NetworkInterface.getByInetAddress(InetAddress.getByName(GridNetwork.LOOPBACK)));
            byte[] cut = {0, 0, 0, (byte) version, 0};
            socket.send(
                    new DatagramPacket(cut, cut.length, Constants.getAnnouncementAddress(), Constants.discoveryPort));
            await().atMost(PATIENCE).until(() -> {
                announce(socket, protocol, 1, group + "-other");
                announce(socket, protocol, 2, group);
                return !heard.isEmpty();
            });
            assertThat(heard).containsExactly(new TrackerAddress(GridNetwork.LOOPBACK, 2));
        }
    }
}
