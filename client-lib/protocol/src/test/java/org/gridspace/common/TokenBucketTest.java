package org.gridspace.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TokenBucketTest {
    private static final long SECOND = 1_000_000_000;

    @Test
    void take_withinOneSecondsWorth_doesNotWait() {
        TokenBucket bucket = new TokenBucket(100, 0);
        assertThat(bucket.take(60, 0)).isZero();
        assertThat(bucket.take(40, 0)).isZero();
    }

    @Test
    void take_beyond_waitsUntilTheDebtIsPaid() {
        TokenBucket bucket = new TokenBucket(100, 0);
        bucket.take(100, 0);
        assertThat(bucket.take(50, 0)).isEqualTo(SECOND / 2);
        assertThat(bucket.take(0, SECOND / 4)).isEqualTo(SECOND / 4);
        assertThat(bucket.take(0, SECOND)).isZero();
    }

    @Test
    void rest_howeverLong_gathersOneSecondsWorth() {
        TokenBucket bucket = new TokenBucket(100, 0);
        assertThat(bucket.take(100, 3_600 * SECOND)).isZero();
        assertThat(bucket.take(1, 3_600 * SECOND)).isEqualTo(SECOND / 100);
    }
}
