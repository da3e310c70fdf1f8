package org.gridspace.grid.dispatch;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.gridspace.grid.dispatch.FakeJob.Sent;
import org.gridspace.grid.dispatch.FakeJob.Task;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Scheduling;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.job.VoteHistoryFile;
import org.gridspace.job.WorkerOfferEntry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A job whose tasks a {@link TaskScheduler} assigns to fake workers, with a fake clock. */
abstract class SchedulerScenario {
    final FakeJob job = new FakeJob();
    private final Queue<Runnable> steps = new ArrayDeque<>();
    TaskSupervisor supervisor;
    TaskScheduler scheduler;
    VoteHistoryFile votes;
    Executor disk = Runnable::run;
    BiPredicate<Object, Object> same = Object::equals;

    @BeforeEach
    void chooseFile(@TempDir Path folder) {
        votes = new VoteHistoryFile(folder.resolve("votes.txt"));
    }

    /** Does what {@link AssignmentDispatch} does, without its thread. */
    private final class StepwiseDispatch implements TaskDispatch {
        @Override
        public DispatchedTask find(int number) {
            return scheduler.find(number);
        }

        @Override
        public void submit(TaskRunRequest order) {
            steps.add(() -> scheduler.add(order));
        }

        @Override
        public void withdraw(DispatchedTask task, boolean stops) {
            steps.add(() -> scheduler.end(task.number(), stops));
        }

        @Override
        public Set<Integer> withdrawUnstarted(IntPredicate isChosen) {
            return scheduler.cancelUnassigned(isChosen);
        }

        @Override
        public Runnable onResult(TaskResultEntry result) {
            return () -> scheduler.onResult(result);
        }

        @Override
        public String whereIs(DispatchedTask task) {
            return scheduler.whereIs(task.number());
        }
    }

    /** Starts a job on workers with one slot each. */
    void start(int quorum, int retries, Duration deadline, boolean secondCopies, String... workers) {
        var needs = new JobNeeds(Set.of(), 0, 1, quorum);
        var terms = new Scheduling(0, needs, same, false, retries, deadline, secondCopies, true, false);
        var recorder = new VoteRecorder(
                votes, new UUID(0, job.sent.size()), "job", () -> job.nowMillis, step -> disk.execute(step));
        Function<TaskDispatch.Listener, TaskDispatch> factory = listener -> {
            scheduler = new TaskScheduler(
                    job, terms, job, recorder, listener, steps::add, Runnable::run, () -> job.nowMillis);
            return new StepwiseDispatch();
        };
        supervisor = new TaskSupervisor("job", terms, job, factory, Runnable::run, () -> job.nowMillis);
        job.workers.addAll(List.of(workers));
        scheduler
                .selector()
                .updateOffers(Stream.of(workers).map(TaskSchedulerTest::offer).toList());
    }

    static WorkerOfferEntry offer(String worker) {
        var offer = new WorkerOfferEntry();
        offer.worker = worker;
        offer.queue = worker;
        offer.whose = worker.charAt(0) + " " + worker.charAt(0);
        offer.java = 17;
        offer.slots = 1;
        offer.places = 1;
        return offer;
    }

    /** Runs the pending steps. The fake workers start at once, so no assignment can be taken back. */
    void settle() {
        while (!steps.isEmpty()) {
            steps.remove().run();
        }
        scheduler.grant();
        job.sent.forEach(attempt -> attempt.isLeased = true);
    }

    Task submit(int number) {
        var task = new Task(number, supervisor);
        settle();
        return task;
    }

    /** Returns the task's latest attempt at the worker, or its first attempt if the worker has none. */
    Sent attempt(int number, String worker) {
        return job.sent.stream()
                .filter(each -> each.entry.number == number)
                .reduce((one, later) -> later.entry.queue.equals(worker) ? later : one)
                .orElseThrow();
    }

    /** Delivers a value, or an exception for null, and returns whether the result was wanted. */
    boolean answer(int number, String worker, String value) {
        return deliver(attempt(number, worker).result(worker, value));
    }

    boolean deliver(TaskResultEntry result) {
        supervisor.dispatch().onResult(result).run();
        settle();
        return !job.discarded.contains(result);
    }

    void advance(long millis) {
        job.nowMillis += millis;
        supervisor.tick();
        scheduler.reconsider();
        settle();
    }

    List<Integer> stopped() {
        return job.sent.stream()
                .filter(each -> each.isStopped)
                .map(each -> each.entry.number)
                .toList();
    }
}
