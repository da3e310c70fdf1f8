package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AllowanceTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void take_withinOneSecondsWorth_doesNotWait() {
        Allowance allowance = new Allowance(100, 0);
        assertThat(allowance.take(60, 0)).isZero();
        assertThat(allowance.take(40, 0)).isZero();
    }

    @Test
    void take_beyond_waitsUntilTheDebtIsPaid() {
        Allowance allowance = new Allowance(100, 0);
        allowance.take(100, 0);
        assertThat(allowance.take(50, 0)).isEqualTo(SECOND / 2);
        assertThat(allowance.take(0, SECOND / 4)).isEqualTo(SECOND / 4);
        assertThat(allowance.take(0, SECOND)).isZero();
    }

    @Test
    void rest_howeverLong_gathersOneSecondsWorth() {
        Allowance allowance = new Allowance(100, 0);
        assertThat(allowance.take(100, 3_600 * SECOND)).isZero();
        assertThat(allowance.take(1, 3_600 * SECOND)).isEqualTo(SECOND / 100);
    }
}
