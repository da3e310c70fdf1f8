package org.gridspace.benchmarks.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LoopsTest {
    @Test
    void run_whoseTimeIsOverWhenItBegins_doesItOnceOnEachThread() throws Exception {
        Loops loops = Loops.run(2, 0, thread -> (first, second) -> first.since(System.nanoTime()));
        assertThat(loops.first().count()).isEqualTo(2);
    }
}
