package org.gridspace.worker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.UUID;
import org.gridspace.client.SpaceAddress;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.job.ChunkHolderEntry;
import org.gridspace.keys.Identity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rules for addresses without opening a connection. */
class PeerAddressesTest {
    private static final PeerAddresses ON_NETWORK = new PeerAddresses(null, false, true);

    private static InetAddress ip(String literal) throws IOException {
        return InetAddress.getByName(literal);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"127.0.0.1", "::1", "::ffff:127.0.0.1", "0.0.0.0", "169.254.7.7", "224.0.0.1", "255.255.255.255"
            })
    void mayConnect_specialAddress_isFalse(String address) throws IOException {
        assertThat(ON_NETWORK.mayConnect(ip(address), 4231)).isFalse();
    }

    @Test
    void mayConnect_ordinaryAddress_needsAnUnprivilegedPort() throws IOException {
        assertThat(ON_NETWORK.mayConnect(ip("192.0.2.1"), 4231)).isTrue();
        assertThat(ON_NETWORK.mayConnect(ip("192.0.2.1"), 22)).isFalse();
        assertThat(ON_NETWORK.mayConnect(ip("192.0.2.1"), 65_536)).isFalse();
    }

    @Test
    void of_withoutCredentials_usesOnlyLoopback() throws IOException {
        GridNetwork network = GridNetwork.loopback(Identity.ANONYMOUS);

        assertThat(PeerAddresses.of(network, new SpaceAddress("127.0.0.1", 1, new UUID(0, 1), "here")))
                .isEqualTo(new PeerAddresses(ip("127.0.0.1"), true, false));
        assertThat(PeerAddresses.of(network, new SpaceAddress("192.0.2.1", 1, new UUID(0, 1), "there")))
                .isEqualTo(PeerAddresses.NONE);
    }

    @Test
    void isOnLan_publicAddress_onlyInTheOwnSubnet() throws IOException {
        assertThat(PeerAddresses.isOnLan(ip("10.1.2.3"), ip("127.0.0.1"))).isTrue();
        assertThat(PeerAddresses.isOnLan(ip("fd00::1"), ip("127.0.0.1"))).isTrue();
        assertThat(PeerAddresses.isOnLan(ip("192.0.2.1"), ip("127.0.0.1"))).isFalse();
        assertThat(PeerAddresses.sharePrefix(ip("192.0.2.1"), ip("192.0.2.127"), 25))
                .isTrue();
        assertThat(PeerAddresses.sharePrefix(ip("192.0.2.1"), ip("192.0.2.128"), 25))
                .isFalse();
    }

    @Test
    void holder_incompleteOrMalformedEntry_isIgnored() throws IOException {
        var entry = new ChunkHolderEntry();
        assertThat(Holder.of(entry, false, ON_NETWORK)).isEmpty();
        entry.port = 4231;
        entry.ticket = UUID.randomUUID();
        entry.address = new byte[5];
        assertThat(Holder.of(entry, false, ON_NETWORK)).isEmpty();
        entry.address = ip("192.0.2.1").getAddress();
        assertThat(Holder.of(entry, true, ON_NETWORK)).isEmpty();
        assertThat(Holder.of(entry, false, ON_NETWORK)).isPresent();
    }

    @Test
    void bannedPeers_lenderAtOnce_otherMemberAfterThreeWorkers() throws IOException {
        var banned = new BannedPeers(UUID.randomUUID());
        banned.add(holder("lender", 2_000), true, "wrong chunk");
        assertThat(banned.contains(holder("lender", 3_000))).isTrue();

        for (int port = 2_000; port < 2_003; port++) {
            assertThat(banned.contains(holder("cluster", 3_000))).isFalse();
            banned.add(holder("cluster", port), false, "wrong chunk");
            assertThat(banned.contains(holder("cluster", port))).isTrue();
        }
        assertThat(banned.contains(holder("cluster", 3_000))).isTrue();
    }

    private static Holder holder(String member, int port) throws IOException {
        return new Holder(member, new InetSocketAddress(ip("192.0.2.1"), port), UUID.randomUUID());
    }
}
