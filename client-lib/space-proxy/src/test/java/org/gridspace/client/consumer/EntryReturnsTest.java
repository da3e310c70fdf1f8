package org.gridspace.client.consumer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EntryReturnsTest {
    private final EntryReturns returns = new EntryReturns(8);

    @Test
    void next_forOneEntry_endsAfterHalfAMinuteOfDelays() {
        assertThat(Stream.generate(() -> returns.next(7, 0)).limit(20).flatMapToLong(OptionalLong::stream))
                .containsExactly(250L, 500L, 1_000L, 2_000L, 4_000L, 8_000L, 8_000L, 8_000L);
    }

    @Test
    void next_forMoreEntriesThanItCanRemember_forgetsNoneSoon() {
        assertThat(LongStream.range(0, 150_000)
                        .filter(id -> returns.next(id, 0).isPresent())
                        .count())
                .isEqualTo(100_000);

        assertThat(returns.next(0, TimeUnit.MINUTES.toNanos(1))).hasValue(500);
        assertThat(returns.next(149_999, TimeUnit.MINUTES.toNanos(5))).hasValue(250);
    }
}
