package org.gridspace.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the choice of ports without opening any. */
class ServicePortTest {
    private final Set<Integer> taken = new HashSet<>();

    private int bind(ServicePort service, String host, int configured) throws IOException {
        return service.bind(InetAddress.getByName(host), configured, port -> {
            if (port != 0 && !taken.add(port)) {
                throw new BindException("in use");
            }
            return port;
        });
    }

    @Test
    void bind_severalProcessesOnOneMachine_stayInTheRangeUntilItIsFull() throws IOException {
        assertThat(bind(ServicePort.SPACE, "10.0.0.1", 0)).isEqualTo(4234);
        assertThat(bind(ServicePort.GOSSIP, "10.0.0.1", 0)).isEqualTo(4170);
        assertThat(bind(ServicePort.GOSSIP, "10.0.0.1", 0)).isEqualTo(4230);
        assertThat(bind(ServicePort.CHUNKS, "10.0.0.1", 0)).isEqualTo(4231);
        for (int spare = 4229; spare >= 4172; spare--) {
            assertThat(bind(ServicePort.SPACE, "10.0.0.1", 0)).isEqualTo(spare);
        }
        assertThat(bind(ServicePort.SPACE, "10.0.0.1", 0)).isZero();
        assertThat(bind(ServicePort.JINI_CALLS, "10.0.0.1", 0)).isEqualTo(4235);
    }

    @Test
    void bind_onLoopback_usesAnyFreePort() throws IOException {
        assertThat(bind(ServicePort.SPACE, "127.0.0.1", 0)).isZero();
    }

    @Test
    void bind_configuredPortIsTaken_fails() throws IOException {
        assertThat(bind(ServicePort.SPACE, "10.0.0.1", 4300)).isEqualTo(4300);
        assertThatThrownBy(() -> bind(ServicePort.SPACE, "10.0.0.1", 4300)).isInstanceOf(BindException.class);
    }
}
