package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.gridspace.discovery.AddressRefused;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.TrackerAddress;
import org.gridspace.grid.space.GridAddress;
import org.junit.jupiter.api.Test;

class ConnectOptionsTest {
    private static final GridAddress AWAY = new GridAddress("192.0.2.1", 4160, null, false);

    @Test
    void connect_toAnotherMachine_saysWhatAProgramHasToSay() {
        assertThatThrownBy(() -> Grid.connect("jini://192.0.2.1:4160/render"))
                .isInstanceOf(AddressRefused.class)
                .hasMessageStartingWith("192.0.2.1 is another machine")
                .hasMessageContaining("-Dgridspace.insecure-network=true")
                .hasMessageContaining("ConnectOptions.builder().insecureNetwork(true)");
    }

    @Test
    void network_thatIsTrusted_hasTheTrackerAndStaysOnLoopbackItself() {
        GridNetwork network =
                ConnectOptions.builder().insecureNetwork(true).build().network(AWAY);

        assertThat(network.trackers()).containsExactly(new TrackerAddress(AWAY.host(), AWAY.port()));
        assertThat(network.host()).isEqualTo(GridNetwork.LOOPBACK);
    }

    @Test
    void standard_withTheSystemProperty_trustsTheNetwork() {
        System.setProperty(ConnectOptions.INSECURE_NETWORK, "true");
        try {
            assertThat(ConnectOptions.standard().insecureNetwork()).isTrue();
        } finally {
            System.clearProperty(ConnectOptions.INSECURE_NETWORK);
        }
        assertThat(ConnectOptions.standard().insecureNetwork()).isFalse();
    }
}
