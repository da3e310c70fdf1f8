package org.gridspace.grid.dispatch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.gridspace.failure.TaskFailed;
import org.gridspace.job.Owner;
import org.gridspace.job.Scheduling;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to a task after each run, whether the task was queued for any worker or assigned to a specific
 * one. It retries failed tasks, continues those whose time was up, enforces deadlines, and repeats a task on a trusted worker if the result from an
 * untrusted worker was refused. Thread-safe.
 */
final class TaskSupervisor {
    /** The time for which the grid may be without a trusted worker before the tasks that wait for one fail. */
    static final long RERUN_PATIENCE_MILLIS = 60_000;

    /** The number of continuations by one untrusted owner after which another owner gets an attempt. */
    static final int MAX_CONTINUATIONS = 100;

    private static final long RERUN_CHECK_MILLIS = 5_000;
    private static final System.Logger LOG = System.getLogger(TaskSupervisor.class.getName());

    private final String job;
    private final Scheduling scheduling;
    private final DispatchContext context;
    private final Executor threads;
    private final LongSupplier clock;
    private final TaskDispatch dispatch;
    private final @Nullable BatchDeadlines batchDeadlines;
    private final AtomicBoolean hasReportedRerun = new AtomicBoolean();

    /** The tasks that run again on a trusted worker. */
    private final Map<DispatchedTask, Rerun> reruns = new ConcurrentHashMap<>();

    private long rerunsCheckedAtMillis; // confined to the thread that calls tick

    /** A refused outcome, and the last time at which the grid had a trusted worker for its task. */
    private record Rerun(List<ResultVote> refused, long hadWorkerAtMillis) {}

    /** The submission times of the unfinished tasks, oldest first. Used only with a deadline. */
    @GuardedBy("itself")
    private final Map<DispatchedTask, Long> submittedAtMillis = new LinkedHashMap<>();

    /**
     * @param job the job's name
     * @param threads an executor for blocking work
     * @param clock returns the current time in milliseconds
     */
    TaskSupervisor(
            String job,
            Scheduling scheduling,
            DispatchContext context,
            Function<TaskDispatch.Listener, TaskDispatch> dispatchFactory,
            Executor threads,
            LongSupplier clock) {
        this.job = job;
        this.scheduling = scheduling;
        this.context = context;
        this.threads = threads;
        this.clock = clock;
        this.rerunsCheckedAtMillis = clock.getAsLong();
        Duration deadline = scheduling.deadline();
        this.batchDeadlines = deadline == null ? null : new BatchDeadlines(deadline, context, clock.getAsLong());
        this.dispatch = dispatchFactory.apply(new Outcomes());
    }

    TaskDispatch dispatch() {
        return dispatch;
    }

    /** Runs a task. May block. */
    void submit(DispatchedTask task) {
        watchDeadline(task);
        dispatch.submit(new TaskRunRequest(task));
    }

    /** Fails a task if it misses the job's deadline. */
    void watchDeadline(DispatchedTask task) {
        if (batchDeadlines != null && task.isOfMapping()) {
            batchDeadlines.add(task, clock.getAsLong());
        } else if (scheduling.deadline() != null) {
            synchronized (submittedAtMillis) {
                submittedAtMillis.put(task, clock.getAsLong());
            }
        }
    }

    /** Forgets a task that has ended in any way, and stops its remaining attempts. */
    void forget(DispatchedTask task) {
        if (batchDeadlines != null) {
            batchDeadlines.remove(task);
            synchronized (submittedAtMillis) {
                submittedAtMillis.remove(task);
            }
        }
        reruns.remove(task);
        dispatch.withdraw(task, true);
    }

    /** Fails the tasks that have missed their deadline or have no trusted worker left. Does not block. */
    void tick() {
        dispatch.tick();
        long now = clock.getAsLong();
        if (!reruns.isEmpty() && now - rerunsCheckedAtMillis >= RERUN_CHECK_MILLIS) {
            rerunsCheckedAtMillis = now;
            threads.execute(() -> reruns.forEach((task, rerun) -> check(task, rerun, now)));
        }
        Duration deadline = scheduling.deadline();
        if (deadline != null && batchDeadlines != null) {
            batchDeadlines.tick(now, threads, task -> giveUp(task, deadline));
            List<DispatchedTask> late = removeLate(deadline);
            if (!late.isEmpty()) {
                threads.execute(() -> late.forEach(task -> giveUp(task, deadline)));
            }
        }
    }

    private void check(DispatchedTask task, Rerun rerun, long now) {
        if (task.isDone()) {
            reruns.remove(task);
        } else if (context.hasWorker(task, true, "")) {
            reruns.replace(task, new Rerun(rerun.refused, now));
        } else if (now - rerun.hadWorkerAtMillis >= RERUN_PATIENCE_MILLIS) {
            task.addHistory("the grid no longer has a trusted worker");
            task.end(rerun.refused);
        }
    }

    private List<DispatchedTask> removeLate(Duration deadline) {
        long now = clock.getAsLong();
        synchronized (submittedAtMillis) {
            List<DispatchedTask> late = submittedAtMillis.entrySet().stream()
                    .takeWhile(task -> Duration.ofMillis(now - task.getValue()).compareTo(deadline) > 0)
                    .map(Map.Entry::getKey)
                    .toList();
            late.forEach(submittedAtMillis::remove);
            return late;
        }
    }

    private void giveUp(DispatchedTask task, Duration deadline) {
        String seconds =
                BigDecimal.valueOf(deadline.toMillis(), 3).stripTrailingZeros().toPlainString();
        String why = "has missed its deadline of " + seconds + " s" + dispatch.whereIs(task);
        task.addHistory(why);
        task.fail(new TaskFailed(task.label() + " " + why));
    }

    private final class Outcomes implements TaskDispatch.Listener {
        @Override
        public void onOutcome(TaskRunRequest order, List<ResultVote> agreeing) {
            ResultVote vote = agreeing.get(0);
            if (vote.failure() == null
                    || vote.isCancellation()
                    || vote.isTrusted() && vote.failure() instanceof CancellationException
                    || order.task().isDone()) {
                order.task().end(agreeing);
            } else if (vote.isRefused()) {
                threads.execute(() -> rerunOnTrustedWorker(order, agreeing));
            } else {
                retryOrEnd(order, agreeing);
            }
        }

        @Override
        public void onTimeUp(TaskRunRequest order, String worker) {
            threads.execute(() -> dispatch.submit(continuation(order, worker)));
        }

        @Override
        public void onLost(TaskRunRequest order) {
            if (!retry(order, "")) {
                order.task()
                        .fail(new TaskFailed(order.task().label() + " of job " + job
                                + " is no longer in the space and left no result:"
                                + " another client took the task or its result"
                                + "; check for a program that takes entries with a null template"));
            }
        }
    }

    /** An untrusted worker may only pretend to make progress, so its owner must give way from time to time. May block. */
    private TaskRunRequest continuation(TaskRunRequest order, String worker) {
        Owner owner = context.ownerOf(worker);
        TaskRunRequest next = order.continuedBy(owner);
        if (context.trusts(owner) || next.continuationsBy(owner) % MAX_CONTINUATIONS != 0) {
            return next;
        }
        order.task().addHistory("prefers another owner after " + MAX_CONTINUATIONS + " continuations by " + owner);
        return next.avoiding(worker);
    }

    private void retryOrEnd(TaskRunRequest order, List<ResultVote> failed) {
        if (!retry(order, Objects.requireNonNullElse(failed.get(0).result().worker, ""))) {
            order.task().end(failed);
        }
    }

    private boolean retry(TaskRunRequest order, String failedAt) {
        if (order.retry() >= Math.min(scheduling.retries(), order.task().maxRetries())) {
            return false;
        }
        TaskRunRequest next = order.retryAvoiding(failedAt);
        order.task().addHistory("running again: retry " + next.retry() + " of " + scheduling.retries());
        threads.execute(() -> dispatch.submit(next));
        return true;
    }

    private void rerunOnTrustedWorker(TaskRunRequest order, List<ResultVote> refused) {
        DispatchedTask task = order.task();
        if (order.needsTrustedWorker() || !task.isRepeatable() || !context.hasWorker(task, true, "")) {
            retryOrEnd(order, refused);
            return;
        }
        if (hasReportedRerun.compareAndSet(false, true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Task {0} of job {1} runs again on a trusted worker, because its result is not accepted from an untrusted one. Other tasks with such a result will also run again. Reason: {2}",
                    String.valueOf(task.number()),
                    job,
                    Objects.requireNonNull(refused.get(0).failure()).getMessage());
        }
        task.addHistory("running again on a trusted worker");
        reruns.put(task, new Rerun(refused, clock.getAsLong()));
        dispatch.submit(order.rerun());
    }
}
