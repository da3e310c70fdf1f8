package org.gridspace.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryTest {
    @ParameterizedTest
    @CsvSource({"PT0S, 1", "PT0.9S, 1", "PT1S, 2", "PT15S, 5", "PT30S, 5", "PT31S, 6", "PT1H, 12", "P1D, 35", "P7D, 179"
    })
    void during_aPeriod_hasTheAttemptsWhoseDelaysFit(Duration period, int attempts) {
        assertThat(Retry.during(period))
                .isEqualTo(Retry.attempts(attempts).backoff(Duration.ofSeconds(1), Duration.ofHours(1)));
    }

    @Test
    void during_forever_hasTheMostAttempts() {
        assertThat(Retry.during(TypedSpace.FOREVER).policy().attempts()).isEqualTo(Integer.MAX_VALUE);
    }

    @Test
    void backoff_afterDuring_keepsThePeriod() {
        Duration minute = Duration.ofMinutes(1);

        assertThat(Retry.during(Duration.ofHours(1)).backoff(minute, minute))
                .isEqualTo(Retry.attempts(61).backoff(minute, minute));
    }

    @Test
    void backoff_ofZeroAfterDuring_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Retry.during(Duration.ofHours(1)).backoff(Duration.ZERO, Duration.ZERO))
                .withMessageContaining("first delay");
    }
}
