package org.gridspace.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void after_repeatedly_doublesUpToTheBound() {
        var backoff = new Backoff(100, 1_001);
        assertThat(LongStream.iterate(0, backoff::after).limit(7))
                .containsExactly(0L, 100L, 200L, 400L, 800L, 1_001L, 1_001L);
    }

    @Test
    void after_nearTheLargestLong_doesNotOverflow() {
        assertThat(new Backoff(1, Long.MAX_VALUE).after(Long.MAX_VALUE - 1)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void jittered_repeatedly_coversTheGivenPartOfTheDelay() {
        var random = new Random(1);
        assertThat(LongStream.generate(() -> Backoff.jittered(16, 4, random))
                        .limit(200)
                        .distinct())
                .containsExactlyInAnyOrder(12L, 13L, 14L, 15L, 16L);
        assertThat(Backoff.jittered(0, 4, random)).isZero();
    }
}
