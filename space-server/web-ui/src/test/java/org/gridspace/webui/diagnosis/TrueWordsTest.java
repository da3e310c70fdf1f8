package org.gridspace.webui.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Runs {@link TrueWords} for a few seconds. */
class TrueWordsTest {
    @Test
    void sentences_aboutRandomWaits_areTrue() {
        long seed = System.nanoTime();
        assertThat(new TrueWords(seed).faults(400, 2_000)).as("seed %d", seed).isEmpty();
    }
}
