package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.wire.Place;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WhereaboutsTest {
    private static final long FOUND = 5;

    private final Whereabouts whereabouts = new Whereabouts(List.of(new Endpoint("host", 1, new UUID(1, 1), "space")));

    @BeforeEach
    void find() {
        whereabouts.found(FOUND);
    }

    @Test
    void spaceInMemory_silent_mayRememberForADay() {
        var silent = new SocketTimeoutException();
        long day = TimeUnit.DAYS.toNanos(1);
        assertThat(whereabouts.mayRemember(silent, FOUND + day - 1)).isTrue();
        assertThat(whereabouts.mayRemember(silent, FOUND + day)).isFalse();
    }

    @Test
    void spaceInMemory_nobodyListensInItsPlace_isGone() {
        assertThat(whereabouts.mayRemember(new ConnectException(), FOUND)).isFalse();
    }

    @Test
    void spaceThatHasToldOfItsReplicas_nobodyListensInItsPlace_mayComeBack() {
        whereabouts.learn(List.of(new Place("host", 1, true)));
        assertThat(whereabouts.mayRemember(new ConnectException(), FOUND)).isTrue();
    }
}
