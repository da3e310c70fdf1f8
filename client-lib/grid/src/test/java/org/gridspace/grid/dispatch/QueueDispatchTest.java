package org.gridspace.grid.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.gridspace.grid.dispatch.FakeJob.Sent;
import org.gridspace.grid.dispatch.FakeJob.Task;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Scheduling;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests retries, deadlines, cancellation and trust for tasks that workers pull, with a fake clock. */
class QueueDispatchTest {
    private final FakeJob job = new FakeJob();
    private TaskSupervisor supervisor;

    private void start(int retries, Duration deadline, String... workers) {
        var scheduling = new Scheduling(0, JobNeeds.NONE, null, false, retries, deadline, false, false, false);
        assertThat(scheduling.isGranted()).isFalse();
        job.workers.addAll(List.of(workers));
        supervisor = new TaskSupervisor(
                "job",
                scheduling,
                job,
                listener -> new QueueDispatch(job, job, listener, Runnable::run, Runnable::run, () -> job.nowMillis),
                Runnable::run,
                () -> job.nowMillis);
    }

    private void answer(Sent attempt, String worker, String value) {
        supervisor.dispatch().onResult(attempt.result(worker, value)).run();
    }

    private void advance(long millis) {
        job.nowMillis += millis;
        supervisor.tick();
    }

    @Test
    void result_arrivesTwice_countsOnce() {
        start(0, null, "a1");
        var task = new Task(0, supervisor);

        answer(job.last(), "a1", "first");
        answer(job.last(), "a1", "second");

        assertThat(task.state()).isEqualTo("first");
        assertThat(job.discarded).hasSize(1);
        assertThat(job.last().isClosed).isTrue();
    }

    @Test
    void retry_avoidsTheWorkerThatFailed_andTheLastFailureCounts() {
        start(2, null, "a1", "a2");
        var task = new Task(0, supervisor);

        answer(job.last(), "a1", null);
        answer(job.last(), "a2", null);
        assertThat(task.state()).isEqualTo("running");
        answer(job.last(), "a1", null);

        assertThat(job.attempts()).containsExactly("0 open", "0 open not a1", "0 open not a2");
        assertThat(task.state()).contains("thrown at a1");
        assertThat(task.history).contains("running again: retry 2 of 2");
    }

    @Test
    void retry_withOneWorker_avoidsNone() {
        start(1, null, "a1");
        var task = new Task(0, supervisor);

        answer(job.last(), "a1", null);
        answer(job.last(), "a1", "done");

        assertThat(job.attempts()).containsExactly("0 open", "0 open");
        assertThat(task.state()).isEqualTo("done");
    }

    @Test
    void retry_otherWorkerLeaves_mayRunOnTheFirstAgain() {
        start(1, null, "a1", "a2");
        new Task(0, supervisor);
        answer(job.last(), "a1", null);
        advance(QueueDispatch.CHECK_MILLIS);
        assertThat(job.attempts()).endsWith("0 open not a1");

        job.workers.remove("a2");
        advance(QueueDispatch.CHECK_MILLIS);

        assertThat(job.attempts()).containsExactly("0 open", "0 open not a1", "0 open");
    }

    @Test
    void retry_otherWorkerNeverTakesIt_mayRunOnTheFirstAgain() {
        start(1, null, "a1", "a2");
        new Task(0, supervisor);
        answer(job.last(), "a1", null);

        advance(QueueDispatch.MAX_AVOIDING_MILLIS);

        assertThat(job.attempts()).containsExactly("0 open", "0 open not a1", "0 open");
    }

    @ParameterizedTest
    @CsvSource({
        "a1 a2 b1 t1, a1, 0 trusted not a1",
        "a1 t1, unregistered, 0 trusted not unregistered",
        "a1 a2 b1, a1, 0 subtasks of b not a1",
        "a1 a2, a1, 0 open not a1",
        "a1 t1 t2, t1, 0 trusted not t1",
        "a1 t1, t1, 0 open not t1",
        "t1 t2, t1, 0 open not t1"
    })
    void retry_goesToAQueueFromWhichTheFailingOwnerCannotLease(String workers, String failing, String retry) {
        start(1, null, workers.split(" "));
        new Task(0, supervisor);

        answer(job.last(), failing, null);

        assertThat(job.attempts()).containsExactly("0 open", retry);
    }

    @Test
    void retry_afterACommitWithoutAResult_goesToATrustedWorker() {
        start(1, null, "a1", "t1");
        new Task(0, supervisor);

        job.last().listener.onLost();

        assertThat(job.attempts()).containsExactly("0 open", "0 trusted");
    }

    @Test
    void retry_inTheProgramsOwnGrid_staysInTheOpenQueue() {
        job.isStandingGrid = false;
        start(1, null, "t1");
        new Task(0, supervisor);

        job.last().listener.onLost();

        assertThat(job.attempts()).containsExactly("0 open", "0 open");
    }

    @Test
    void retry_inAnUnsecuredGrid_usesNoQueueOfAnOwner() {
        job.isSecured = false;
        start(1, null, "a1", "b1");
        new Task(0, supervisor);

        answer(job.last(), "a1", null);

        assertThat(job.attempts()).containsExactly("0 open", "0 open not a1");
    }

    @Test
    void retry_workersConcealTheirOwners_ownersTakeTurns() {
        start(6, null, "a1", "b1", "c1");
        new Task(0, supervisor);

        for (int i = 0; i < 6; i++) {
            answer(job.last(), "unregistered", null);
        }

        assertThat(job.attempts().subList(1, 4))
                .doesNotHaveDuplicates()
                .isEqualTo(job.attempts().subList(4, 7));
    }

    @Test
    void retry_otherOwnersLeaveOneByOne_endsAtTheFirstAndCountsOnce() {
        start(1, null, "a1", "b1", "t1");
        var task = new Task(0, supervisor);
        answer(job.last(), "a1", null);

        for (String leaving : List.of("t1", "b1")) {
            advance(QueueDispatch.CHECK_MILLIS);
            job.workers.remove(leaving);
            advance(QueueDispatch.CHECK_MILLIS);
        }
        answer(job.last(), "a1", "done");

        assertThat(job.attempts()).containsExactly("0 open", "0 trusted not a1", "0 subtasks of b not a1", "0 open");
        assertThat(task.state()).isEqualTo("done");
    }

    @Test
    void retry_behindOtherRetries_waitsWhileItsQueueIsAnswered() {
        start(1, null, "a1", "t1");
        new Task(0, supervisor);
        answer(job.last(), "a1", null);
        Sent ahead = job.last();
        new Task(1, supervisor);
        answer(job.last(), "a1", null);

        advance(QueueDispatch.MAX_AVOIDING_MILLIS / 2);
        answer(ahead, "t1", "done");
        advance(QueueDispatch.MAX_AVOIDING_MILLIS / 2);
        assertThat(job.attempts()).endsWith("1 trusted not a1");
        advance(QueueDispatch.MAX_AVOIDING_MILLIS / 2);

        assertThat(job.attempts()).endsWith("1 trusted not a1", "1 open");
    }

    @Test
    void result_ofAnEarlierAttempt_isDiscarded() {
        start(1, null, "a1");
        var task = new Task(0, supervisor);
        Sent first = job.last();
        first.listener.onLost();

        answer(first, "a1", "late");

        assertThat(task.state()).isEqualTo("running");
        assertThat(job.discarded).hasSize(1);
    }

    @Test
    void task_disappearsWithoutRetriesLeft_fails() {
        start(0, null, "a1");
        var task = new Task(0, supervisor);

        job.last().listener.onLost();

        assertThat(task.state()).contains("task 0 of job job", "left no result");
    }

    @Test
    void deadline_spansAllRetries_andStopsTheRunningAttempt() {
        start(5, Duration.ofHours(1), "a1");
        var running = new Task(0, supervisor);
        advance(1_000);
        answer(job.last(), "a1", null);
        Sent retry = job.last();
        retry.isLeased = true;
        var later = new Task(1, supervisor);

        advance(Duration.ofHours(1).toMillis() - 1_000);
        assertThat(running.state()).isEqualTo("running");
        advance(1);

        assertThat(running.state()).contains("missed its deadline of 3600 s");
        assertThat(retry.isStopped).isTrue();
        assertThat(later.state()).isEqualTo("running");
    }

    @Test
    void cancel_ofARunningTask_endsItWhenItsWorkerDies_andIsNotRetried() {
        start(3, null, "a1");
        var returned = new Task(0, supervisor);
        var failed = new Task(1, supervisor);
        job.sent.forEach(attempt -> attempt.isLeased = true);
        for (Task task : List.of(returned, failed)) {
            task.isCancelled = true;
            supervisor.dispatch().withdraw(task, false);
        }
        assertThat(job.sent).noneMatch(attempt -> attempt.isStopped);
        assertThat(returned.state()).isEqualTo("running");

        job.sent.get(0).returned.complete(true);
        answer(job.sent.get(1), "a1", null);

        assertThat(returned.state()).isEqualTo("withdrawn");
        assertThat(failed.state()).contains("thrown");
        assertThat(job.sent).hasSize(2);
    }

    @Test
    void withdrawUnstarted_returnsOnlyTasksThatHaveNeverRun() {
        start(1, null, "a1");
        new Task(0, supervisor);
        answer(job.last(), "a1", null);
        new Task(1, supervisor);
        job.last().isLeased = true;
        new Task(2, supervisor);

        assertThat(supervisor.dispatch().withdrawUnstarted(any -> true)).containsExactly(2);
    }

    @Test
    void refusedResult_withATrustedWorker_isComputedThere() {
        start(0, null, "a1", "t1");
        var task = new Task(0, supervisor);

        answer(job.last(), "a1", FakeJob.REFUSED);
        answer(job.last(), "t1", "any object");

        assertThat(job.attempts()).containsExactly("0 open", "0 trusted");
        assertThat(task.state()).isEqualTo("any object");
    }

    @Test
    void refusedResult_trustedWorkerLeaves_failsWithTheRefusal() {
        start(0, null, "a1", "t1");
        var task = new Task(0, supervisor);
        answer(job.last(), "a1", FakeJob.REFUSED);
        advance(2 * TaskSupervisor.RERUN_PATIENCE_MILLIS);
        job.workers.remove("t1");
        advance(TaskSupervisor.RERUN_PATIENCE_MILLIS / 2);
        assertThat(task.state()).isEqualTo("running");

        advance(TaskSupervisor.RERUN_PATIENCE_MILLIS / 2);

        assertThat(task.state()).contains("refused from a1");
        assertThat(job.last().isClosed).isTrue();
    }

    @Test
    void refusedResult_withoutATrustedWorker_fails() {
        start(0, null, "a1", "a2");
        var task = new Task(0, supervisor);

        answer(job.last(), "a1", FakeJob.REFUSED);

        assertThat(task.state()).contains("refused from a1");
    }

    @Test
    void refusedResult_ofATaskWithSharedObjects_isNotComputedAgain() {
        start(0, null, "a1", "t1");
        var task = new Task(0, supervisor);
        task.isRepeatable = false;

        answer(job.last(), "a1", FakeJob.REFUSED);

        assertThat(task.state()).contains("refused from a1");
    }

    @Test
    void trustedWorkersOnly_everyAttemptIsInTheTrustedQueue_andUntrustedWorkersDoNotCount() {
        job.isForTrustedWorkersOnly = true;
        start(1, null, "a1", "t1");
        new Task(0, supervisor);

        answer(job.last(), "t1", null);

        assertThat(job.attempts()).containsExactly("0 trusted", "0 trusted");
    }

    @Test
    void task_droppedInAnOutage_isSentAgainWithoutARetry_andCountsOnce() {
        start(0, null, "a1");
        var task = new Task(0, supervisor);
        Sent before = job.last();

        before.listener.onDropped();
        answer(before, "a1", "stale");
        answer(job.last(), "a1", "fresh");

        assertThat(job.attempts()).containsExactly("0 open", "0 open");
        assertThat(task.state()).isEqualTo("fresh");
    }

    private void timeUp(String worker, int times) {
        for (int i = 0; i < times; i++) {
            supervisor.dispatch().onResult(job.last().timeUp(worker)).run();
        }
    }

    @Test
    void timeLimit_afterANewCheckpoint_usesNoRetry_andFailsWithoutOne() {
        start(0, null, "a1", "b1", "t1");
        var task = new Task(0, supervisor);

        timeUp("a1", 2);
        assertThat(job.attempts()).containsExactly("0 open", "0 open", "0 open");
        assertThat(supervisor.dispatch().withdrawUnstarted(number -> true)).isEmpty();
        assertThat(task.state()).isEqualTo("running");

        job.hasAdvanced = false;
        timeUp("a1", 1);
        assertThat(task.state()).contains("thrown at a1");
    }

    @Test
    void timeLimit_ofAnUntrustedOwnerThatNeverFinishes_passesTheTaskToAnotherOwner() {
        start(0, null, "a1", "a2", "b1");
        var task = new Task(0, supervisor);

        timeUp("a1", TaskSupervisor.MAX_CONTINUATIONS - 1);
        assertThat(job.attempts()).containsOnly("0 open");
        timeUp("a2", 1);
        timeUp("b1", 1);
        assertThat(job.attempts()).endsWith("0 open", "0 subtasks of b not a2", "0 subtasks of b not a2");

        answer(job.last(), "b1", "done");
        assertThat(task.state()).isEqualTo("done");
    }

    @Test
    void timeLimit_ofATrustedWorker_neverMovesTheTask() {
        start(0, null, "t1", "b1");
        new Task(0, supervisor);

        timeUp("t1", TaskSupervisor.MAX_CONTINUATIONS);

        assertThat(job.attempts()).containsOnly("0 open");
    }
}
