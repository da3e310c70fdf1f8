package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.terminal.StatusLine;
import org.gridspace.job.ResultEntry.Kind;
import org.gridspace.job.Scheduling;
import org.junit.jupiter.api.Test;

/** Tests which failures of a batch end a mapping, without a space or workers. */
class MapRunTest {
    /** Maps four elements. The first batch ends as given, and all others run normally. */
    private static Stream<Outcome<Integer>> outcomes(int batchSize, Consumer<TaskFuture<Object>> first) {
        var isFirst = new AtomicBoolean(true);
        MapJobContext.Submitter submitter = (batch, attempt) -> {
            var future = new ExecutorFuture<Object>(batch, MapRunTest.class, Runnable::run);
            if (isFirst.getAndSet(false)) {
                first.accept(future);
            }
            future.run();
            return future;
        };
        var target = new MapJobContext(submitter, Scheduling.STANDARD, StatusLine.onStandardError(), true);
        return new LazyMapping<Integer>(target, Stream.of(0, 1, 2, 3), n -> 7)
                .batch(batchSize)
                .outcomes();
    }

    private static void refuse(TaskFuture<Object> future) {
        future.setResult(Kind.REFUSED.toString(), 0);
        future.fail(new PolicyDenied("not on this worker"));
    }

    private static void reportAsCancelled(TaskFuture<Object> future) {
        future.setResult(Kind.CANCELLED.toString(), 0);
        future.cancel(false);
    }

    @Test
    void outcomes_workerRefusesOrCancelsALargerBatch_runsItAgain() {
        assertThat(outcomes(4, MapRunTest::refuse)).hasSize(4).allMatch(Outcome::isSuccess);
        assertThat(outcomes(4, MapRunTest::reportAsCancelled)).hasSize(4).allMatch(Outcome::isSuccess);
    }

    @Test
    void outcomes_workerRefusesOrCancelsOneElement_failsOnlyThatElement() {
        assertThat(outcomes(1, MapRunTest::refuse).map(Outcome::failure))
                .filteredOn(failure -> failure != null)
                .singleElement()
                .isInstanceOf(PolicyDenied.class);
        assertThat(outcomes(1, MapRunTest::reportAsCancelled).map(Outcome::failure))
                .filteredOn(failure -> failure != null)
                .singleElement()
                .isInstanceOf(TaskFailed.class);
    }

    @Test
    void outcomes_spaceIsLost_throws() {
        assertThatThrownBy(outcomes(1, future -> future.fail(new GridUnavailable("lost")))::count)
                .isInstanceOf(GridUnavailable.class);
    }

    @Test
    void outcomes_jobIsCancelled_throws() {
        assertThatThrownBy(outcomes(1, future -> future.cancel(true))::count).isInstanceOf(CancellationException.class);
    }
}
