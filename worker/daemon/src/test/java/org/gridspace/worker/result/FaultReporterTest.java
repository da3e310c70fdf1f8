package org.gridspace.worker.result;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FaultReporterTest {
    @Test
    void errorId_workerWithoutThreads_isTheSameEachTime() {
        var error = new OutOfMemoryError("unable to create native thread");
        assertThat(FaultReporter.errorId("w", error)).isEqualTo(FaultReporter.errorId("w", error));
    }

    @Test
    void errorId_exceptionThatATaskMayProvoke_isNewEachTime() {
        var error = new IllegalStateException();
        assertThat(FaultReporter.errorId("w", error)).isNotEqualTo(FaultReporter.errorId("w", error));
    }
}
