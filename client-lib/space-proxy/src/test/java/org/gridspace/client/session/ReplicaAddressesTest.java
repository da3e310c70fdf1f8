package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.wire.ReplicaEndpoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplicaAddressesTest {
    private static final long FOUND = 5;

    private final ReplicaAddresses addresses =
            new ReplicaAddresses(List.of(new Endpoint("host", 1, new UUID(1, 1), "space")));

    @BeforeEach
    void find() {
        addresses.found(FOUND);
    }

    @Test
    void spaceInMemory_silent_mayRememberForADay() {
        var silent = new SocketTimeoutException();
        long day = TimeUnit.DAYS.toNanos(1);
        assertThat(addresses.mayRemember(silent, FOUND + day - 1)).isTrue();
        assertThat(addresses.mayRemember(silent, FOUND + day)).isFalse();
    }

    @Test
    void spaceInMemory_nobodyListensInItsPlace_isGone() {
        assertThat(addresses.mayRemember(new ConnectException(), FOUND)).isFalse();
    }

    @Test
    void spaceThatHasToldOfItsReplicas_nobodyListensInItsPlace_mayComeBack() {
        addresses.learn(List.of(new ReplicaEndpoint("host", 1, true)));
        assertThat(addresses.mayRemember(new ConnectException(), FOUND)).isTrue();
    }
}
