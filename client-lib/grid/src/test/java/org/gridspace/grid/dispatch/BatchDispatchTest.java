package org.gridspace.grid.dispatch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.gridspace.grid.dispatch.FakeJob.Sent;
import org.gridspace.grid.dispatch.FakeJob.Task;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.Scheduling;
import org.gridspace.job.TaskBatch;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a master forms batches and handles their results, without a space or workers. */
class BatchDispatchTest {
    private static final int FIRST = TaskBatcher.MAX_UNBATCHED;
    private static final int SIZE = BatchSizeEstimator.FIRST_LIMIT;

    private final FakeJob job = new FakeJob();
    private final Deque<Runnable> paused = new ArrayDeque<>();
    private final List<Task> tasks = new ArrayList<>();
    private TaskSupervisor supervisor = supervisorOf(Scheduling.STANDARD);

    private TaskSupervisor supervisorOf(Scheduling scheduling) {
        return new TaskSupervisor(
                "job",
                scheduling,
                job,
                listener -> new QueueDispatch(job, job, listener, Runnable::run, paused::add, () -> job.nowMillis),
                Runnable::run,
                () -> job.nowMillis);
    }

    private void submit(int count) {
        for (int i = 0; i < count; i++) {
            tasks.add(new Task(tasks.size(), supervisor));
        }
    }

    private Sent firstBatch() {
        submit(FIRST + SIZE);
        return job.last();
    }

    private void endPause() {
        while (!paused.isEmpty()) {
            paused.remove().run();
        }
    }

    private void answer(Sent batch, String kind, int values) {
        TaskResultEntry result = batch.result("w", "");
        result.kind = kind;
        result.ranNanos = 1000L * values;
        result.value = TaskBatch.encode(IntStream.range(0, values)
                .mapToObj(i -> ("value " + i).getBytes(UTF_8))
                .toList());
        batch.isLeased = true;
        supervisor.dispatch().onResult(result).run();
        endPause();
    }

    /** Returns the numbers of the tasks in the open queue, from the given one on. */
    private List<Integer> queuedFrom(int number) {
        return job.sent.stream()
                .filter(sent ->
                        !sent.isClosed && sent.entry.queue.equals(TaskQueues.OPEN) && sent.entry.number >= number)
                .flatMap(sent -> numbers(sent.entry.number, Objects.requireNonNullElse(sent.entry.count, 1)).stream())
                .toList();
    }

    private static List<Integer> numbers(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    @Test
    void smallJob_sendsEveryTaskAloneAndAtOnce() {
        submit(FIRST);

        assertThat(job.sent).hasSize(FIRST).allMatch(sent -> sent.entry.count == null);
    }

    @Test
    void incompleteBatch_isSentAfterThePause() {
        submit(FIRST + 5);
        assertThat(queuedFrom(FIRST)).isEmpty();

        endPause();

        assertThat(job.last().entry.count).isEqualTo(5);
    }

    @Test
    void manyOverlappingTasks_areBatchedWithoutABacklog() {
        submit(1);
        for (int i = 0; i < TaskBatcher.MIN_BACKLOG - 1; i++) {
            submit(1);
            TaskResultEntry quick = job.last().result("w", "quick");
            quick.ranNanos = 1_000L;
            supervisor.dispatch().onResult(quick).run();
        }

        submit(5);
        endPause();

        assertThat(job.last().entry.count).isEqualTo(5);
    }

    @Test
    void programThatWaitsForEachResult_isNeverHeldBack() {
        for (int i = 0; i < 4 * FIRST; i++) {
            submit(1);

            assertThat(job.sent).hasSize(i + 1);
            supervisor.dispatch().onResult(job.last().result("w", "quick")).run();
        }
    }

    @Test
    void longBurstWithoutABacklog_fillsItsBatches_untilTheProgramPauses() {
        submit(FIRST);
        int answered = 0;
        while (tasks.size() < 12_000) {
            submit(1);
            for (; answered < job.sent.size() - 1; answered++) {
                answerQuickly(job.sent.get(answered));
            }
        }
        assertThat(job.last().entry.count).isEqualTo(TaskBatch.MAX_TASKS);

        endPause();
        job.sent.subList(answered, job.sent.size()).forEach(this::answerQuickly);
        submit(FIRST + SIZE);

        assertThat(job.last().entry.count).isEqualTo(SIZE);
    }

    private void answerQuickly(Sent sent) {
        Integer count = sent.entry.count;
        TaskResultEntry result = sent.result("w", "quick");
        result.ranNanos = 1_000L;
        if (count != null) {
            result.kind = TaskBatch.ENDED;
            result.value = TaskBatch.encode(Collections.nCopies(count, new byte[1]));
        }
        supervisor.dispatch().onResult(result).run();
    }

    @Test
    void returnedTasks_doNotBreakUpThePendingBatch() {
        Sent batch = firstBatch();
        submit(3);
        TaskResultEntry nothing = batch.result("w", "");
        nothing.kind = TaskBatch.ENDED;
        nothing.value = TaskBatch.encode(List.of(new byte[1]));
        supervisor.dispatch().onResult(nothing).run();

        submit(3);
        endPause();

        assertThat(job.last().entry.count).isEqualTo(6);
    }

    @Test
    void batchThatEndsEarly_deliversItsValuesOnce_andTheRestIsSentAgain() {
        Sent batch = firstBatch();

        answer(batch, TaskBatch.ENDED, 10);
        answer(batch, TaskBatch.ENDED, SIZE);

        assertThat(tasks.get(FIRST + 9).state()).isEqualTo("value 9");
        assertThat(tasks.get(FIRST + 10).state()).isEqualTo("running");
        assertThat(queuedFrom(FIRST)).isEqualTo(numbers(FIRST + 10, SIZE - 10));
        assertThat(job.discarded).hasSize(1);
    }

    @Test
    void splitBatch_leavesItsRunningTaskToItsWorker_untilTheWorkerIsGone() {
        Sent batch = firstBatch();
        job.isLeasedAtOnce = entry -> entry.queue.equals(TaskBatch.continuationQueue(batch.entry));

        answer(batch, TaskBatch.SPLIT, 3);

        assertThat(queuedFrom(FIRST)).isEqualTo(numbers(FIRST + 4, SIZE - 4));
        Sent continued = job.sent.get(FIRST + 1);
        assertThat(continued.entry.number).isEqualTo(FIRST + 3);

        continued.returned.complete(true);
        endPause();

        assertThat(queuedFrom(FIRST)).containsExactlyInAnyOrderElementsOf(numbers(FIRST + 3, SIZE - 3));
    }

    @Test
    void splitBatch_duringAnOutage_stillLeavesItsRunningTaskToItsWorker() {
        Sent batch = firstBatch();
        job.isLeasedAtOnce = entry -> true;
        answer(batch, TaskBatch.SPLIT, 3);

        job.sent.get(FIRST + 1).listener.onDropped();

        assertThat(job.last()).hasToString((FIRST + 3) + " " + TaskBatch.continuationQueue(batch.entry));
    }

    @Test
    void jobWithRetriesAndADeadline_isBatched_andBothApplyToSingleTasks() {
        var scheduling = new Scheduling(0, JobNeeds.NONE, null, false, 1, Duration.ofSeconds(1), false, false, false);
        assertThat(scheduling.isGranted()).isFalse();
        supervisor = supervisorOf(scheduling);
        Sent batch = firstBatch();
        assertThat(batch.entry.count).isEqualTo(SIZE);
        job.isLeasedAtOnce = entry -> entry.queue.equals(TaskBatch.continuationQueue(batch.entry));

        answer(batch, TaskBatch.SPLIT, 3);
        supervisor
                .dispatch()
                .onResult(job.sent.get(FIRST + 1).result("w", null))
                .run();
        assertThat(job.last().entry.number).isEqualTo(FIRST + 3);
        supervisor.dispatch().onResult(job.last().result("w", "retried")).run();
        job.nowMillis += 1_001;
        supervisor.tick();

        assertThat(tasks.subList(FIRST, FIRST + 4))
                .extracting(Task::state)
                .containsExactly("value 0", "value 1", "value 2", "retried");
        assertThat(tasks.subList(FIRST + 4, FIRST + SIZE))
                .allMatch(task -> task.state().contains("missed its deadline"));
        assertThat(queuedFrom(FIRST)).isEmpty();
    }

    @Test
    void cancellingAQueuedTask_leavesTheOthersOfItsBatchQueued() {
        firstBatch();
        Task cancelled = tasks.get(FIRST + 7);

        cancelled.isCancelled = true;
        supervisor.dispatch().withdraw(cancelled, true);
        endPause();

        assertThat(cancelled.state()).isEqualTo("withdrawn");
        assertThat(queuedFrom(FIRST)).hasSize(SIZE - 1).doesNotContain(FIRST + 7);
    }

    @Test
    void cancellingARunningTask_stopsOnlyThatTask() {
        Sent batch = firstBatch();
        batch.isLeased = true;
        job.isLeasedAtOnce = entry -> true;

        supervisor.dispatch().withdraw(tasks.get(FIRST + 2), true);
        answer(batch, TaskBatch.SPLIT, 2);

        assertThat(job.sent.stream().filter(sent -> sent.isStopped).map(sent -> sent.entry.number))
                .containsExactly(FIRST + 2);
    }

    @Test
    void cancellingATask_whileItsBatchIsBeingSplit_stopsIt() {
        Sent batch = firstBatch();
        job.isLeasedAtOnce = entry -> true;
        TaskResultEntry split = batch.result("w", "");
        split.kind = TaskBatch.SPLIT;
        split.value = TaskBatch.encode(List.of());
        Runnable handling = supervisor.dispatch().onResult(split);

        supervisor.dispatch().withdraw(tasks.get(FIRST), true);
        handling.run();

        assertThat(job.sent.stream().filter(sent -> sent.isStopped).map(sent -> sent.entry.number))
                .containsExactly(FIRST);
    }

    @Test
    void withdrawUnstarted_includesQueuedBatchesAndUnsentTasks() {
        submit(FIRST + 2 * SIZE + 3);
        job.sent.get(FIRST).isLeased = true;

        assertThat(supervisor.dispatch().withdrawUnstarted(any -> true))
                .hasSize(FIRST + SIZE + 3)
                .doesNotContain(FIRST, FIRST + SIZE - 1);
    }

    @Test
    void slowTasks_divideTheQueuedBatchesInOrder() {
        submit(FIRST + 3 * SIZE);

        for (Sent single : List.copyOf(job.sent.subList(0, 8))) {
            TaskResultEntry result = single.result("w", "slow");
            result.ranNanos = 1_000_000_000L;
            supervisor.dispatch().onResult(result).run();
        }

        assertThat(queuedFrom(FIRST)).isEqualTo(numbers(FIRST, 3 * SIZE));
        assertThat(job.sent)
                .filteredOn(sent -> !sent.isClosed)
                .allMatch(sent -> sent.entry.count == null || sent.entry.count <= 4);
    }

    @ParameterizedTest
    @CsvSource({"batch, 0", "batch, 65", "split, 64", "unknown, 1"})
    void emptyOrMalformedResult_sendsEachTaskAgainAlone(String kind, int values) {
        Sent batch = firstBatch();

        answer(batch, kind, values);

        assertThat(tasks).allMatch(task -> task.state().equals("running"));
        assertThat(queuedFrom(FIRST)).isEqualTo(numbers(FIRST, SIZE));
        assertThat(job.sent).filteredOn(sent -> !sent.isClosed).allMatch(sent -> sent.entry.count == null);
    }

    @Test
    void malformedResult_doesNotSendACancelledTaskAgain() {
        Sent batch = firstBatch();
        tasks.get(FIRST + 7).isCancelled = true;

        answer(batch, "unknown", 0);

        assertThat(tasks.get(FIRST + 7).state()).isEqualTo("withdrawn");
        assertThat(queuedFrom(FIRST)).hasSize(SIZE - 1).doesNotContain(FIRST + 7);
    }

    @Test
    void cancelledBatch_isNotSentAgain() {
        answer(firstBatch(), ResultEntry.Kind.CANCELLED.toString(), 0);

        assertThat(queuedFrom(FIRST)).isEmpty();
    }
}
