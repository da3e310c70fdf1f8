package org.gridspace.grid.outcome;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.job.ResultEntry;
import org.junit.jupiter.api.Test;

class UnnoticedFailuresTest {
    private final UnnoticedFailures unnoticed = new UnnoticedFailures();

    private void endWithThrown(Throwable failure) {
        var task = new TaskFuture<Object>(() -> "unused", Object.class, Runnable::run);
        task.setResult(ResultEntry.Kind.THREW.toString(), 0);
        task.fail(failure);
        unnoticed.onEnded(task, true);
    }

    @Test
    void requireNone_afterAWorkerHasRefusedARerun_throws() {
        endWithThrown(new TaskFailed("task 0 has changed shared state"));

        assertThatThrownBy(() -> unnoticed.requireNone("job")).hasMessageContaining("effects are missing");
    }

    @Test
    void requireNone_afterATasksOwnException_doesNotThrow() {
        endWithThrown(new ArithmeticException());

        assertThatCode(() -> unnoticed.requireNone("job")).doesNotThrowAnyException();
    }
}
