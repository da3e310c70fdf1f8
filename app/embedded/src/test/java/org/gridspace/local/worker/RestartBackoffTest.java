package org.gridspace.local.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class RestartBackoffTest {
    private final RestartBackoff backoff = new RestartBackoff(Duration.ofSeconds(30));

    @Test
    void afterDeath_soonAgainAndAgain_doublesUpToTenSeconds() {
        assertThat(backoff.nextDelayMillis(0)).isEqualTo(100);
        assertThat(backoff.nextDelayMillis(29_999)).isEqualTo(200);
        for (int i = 0; i < 10; i++) {
            backoff.nextDelayMillis(0);
        }
        assertThat(backoff.nextDelayMillis(0)).isEqualTo(10_000);
    }

    @Test
    void afterDeath_ofAHealthyProcess_startsAnew() {
        backoff.nextDelayMillis(0);
        backoff.nextDelayMillis(0);
        assertThat(backoff.nextDelayMillis(30_000)).isEqualTo(100);
        assertThat(backoff.nextDelayMillis(0)).isEqualTo(200);
    }
}
