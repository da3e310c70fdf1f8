package org.gridspace.server.chunk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.gridspace.vocabulary.ChunkHash;
import org.junit.jupiter.api.Test;

class SentChunksTest {
    private static final ChunkHash A = new ChunkHash(1, 0, 0, 0);
    private static final ChunkHash B = new ChunkHash(2, 0, 0, 0);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final SentChunks sent = new SentChunks();

    @Test
    void select_allSentRecently_isBusyUntilTheyAreOldEnough() {
        assertThat(sent.select(List.of(A, B), 5_000, 0)).isEqualTo(A);
        assertThat(sent.select(List.of(A, B), 5_000, SECOND)).isEqualTo(B);
        assertThat(sent.select(List.of(A, B), 5_000, 4 * SECOND)).isNull();
        assertThat(sent.select(List.of(B, A), 5_000, 5 * SECOND)).isEqualTo(A);
        assertThat(sent.select(List.of(A), 5_000, 6 * SECOND)).isNull();
    }

    @Test
    void select_withoutMinimumAge_isNeverBusy() {
        assertThat(sent.select(List.of(A), 0, SECOND)).isEqualTo(A);
        assertThat(sent.select(List.of(A), 0, 0)).isEqualTo(A);
        assertThat(sent.select(List.of(), 0, 0)).isNull();
    }

    @Test
    void select_manyOtherChunks_forgetsTheOldest() {
        sent.select(List.of(A), 0, 0);
        for (int i = 1; i <= SentChunks.MAX_CHUNKS; i++) {
            sent.select(List.of(new ChunkHash(0, i, 0, 0)), 0, 0);
        }
        assertThat(sent.select(List.of(A), Long.MAX_VALUE, 0)).isEqualTo(A);
    }
}
