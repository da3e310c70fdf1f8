package org.gridspace.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SessionReconcilerTest {
    /**
     * If the connection attempts and the pauses between them outlast the lease that the space grants after an outage,
     * an entry can be taken twice.
     */
    @ParameterizedTest
    @CsvSource({"3000, 1", "3000, 3", "10000, 3", "30000, 1", "30000, 3", "30000, 5", "30000, 9"})
    void places_allSilentButTheLast_areTriedWithinALease(long leaseMillis, int places) {
        long look = SessionReconciler.attemptMillis(leaseMillis, places);
        long longestPause = SessionReconciler.pauseMillis(look, bound -> bound - 1);
        long underWayWhenTheSpaceIsBack = look;
        assertThat(underWayWhenTheSpaceIsBack + places * (longestPause + look)).isLessThan(leaseMillis);
    }
}
