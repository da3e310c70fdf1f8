package org.gridspace.worker.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BatchReadPacerTest {
    private final List<Long> pauses = new ArrayList<>();

    private BatchReadPacer pacer(int bytesInPipe) {
        return new BatchReadPacer(new ByteArrayInputStream(new byte[bytesInPipe]), pauses::add);
    }

    @ParameterizedTest
    @CsvSource({"5000, 40, 500, 1000000", "5000, 40, 20, 100000", "5000, 1011, 500, 160000"})
    void beforeRead_shortTasks_pausesUntilTheBatchEndsOrThePipeIsHalfFull(long nanos, int bytes, int left, long pause)
            throws IOException {
        BatchReadPacer pacer = pacer(0);
        pacer.onValue(nanos, bytes);

        pacer.beforeRead(left);

        assertThat(pauses).containsExactly(pause);
    }

    @ParameterizedTest
    @CsvSource({"1000000, 40, 500", "100000, 40, 3", "100000, 16000, 500", "-1, 40, 500", "9223372036854775807, 40, 9"})
    void beforeRead_longTasksFewTasksLargeValuesOrFalseTimes_doesNotPause(long nanos, int bytes, int left)
            throws IOException {
        BatchReadPacer pacer = pacer(0);
        pacer.onValue(nanos, bytes);

        pacer.beforeRead(left);

        assertThat(pauses).isEmpty();
    }

    @Test
    void beforeRead_firstValueOrValuesInThePipe_doesNotPause() throws IOException {
        pacer(0).beforeRead(500);
        BatchReadPacer pacer = pacer(100);
        pacer.onValue(5_000, 40);

        pacer.beforeRead(500);

        assertThat(pauses).isEmpty();
    }
}
