package org.gridspace.grid.consume;

import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.consumer.Verdict.Cause;
import org.gridspace.client.consumer.Verdict.Failed;
import org.gridspace.client.consumer.Verdict.Postponed;
import org.gridspace.client.consumer.Verdict.Returned;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.StackTraces;
import org.gridspace.failure.GridException;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.grid.outcome.JobTasks;
import org.gridspace.grid.state.HandlerAttempt;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.TaskWindow;
import org.gridspace.grid.state.WorkerPlacement;
import org.gridspace.grid.submit.JobDispatchContext;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/**
 * Runs the handler of one consumer as tasks of a job, and decides which workers may get an entry. An untrusted worker gets none
 * unless the program has named the classes that it may return, and never an entry's last attempt. It gets a retry only while
 * the grid has no trusted worker. Thread-safe.
 */
public final class HandlerTasks<T> implements HandlerRunner<T> {
    private static final long COUNT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Backoff NO_WORKER_NANOS = new Backoff(COUNT_NANOS / 4, 5 * COUNT_NANOS);

    /** The pause between two counts of the workers is at least this many times as long as a count. */
    private static final int COUNT_PAUSE_FACTOR = 50;

    private static final String NO_TRUSTED_WORKER =
            "the grid has no worker that this job trusts; start a worker of this program's"
                    + " owner, or name another owner with JobOptions.Builder.trust";

    private static final Verdict NEEDS_TRUSTED_WORKER =
            new Postponed("it needs a trusted worker, but " + NO_TRUSTED_WORKER);

    private final Job job;
    private final JobContext context;
    private final EntryHandler<? super T> handler;
    private final Class<?> program;
    private final Set<Class<?>> accepted;
    private final long timeoutMillis;
    private final boolean areAllTrusted;
    private final Map<TaskFuture<@Nullable Object>, Run> unfinished = new ConcurrentHashMap<>();
    private final AtomicBoolean isCounting = new AtomicBoolean();
    private final AtomicBoolean hasReportedRerun = new AtomicBoolean();
    private volatile long nextCountNanos = System.nanoTime();
    private volatile int slots = 1;
    private volatile boolean lacksTrustedWorker;
    private volatile long noWorkerPauseNanos; // 0 while the job has a worker

    /**
     * The parts of a job's master that a consumer uses.
     *
     * @param announcer makes the job visible, and checks that a task can be sent
     */
    public record Job(
            JobContext context,
            JobDispatchContext workers,
            JobTasks tasks,
            Consumer<TaskFuture<?>> announcer,
            Consumer<TaskFuture<?>> submitter) {}

    /**
     * Announces the job.
     *
     * @param creator the class that created the executor
     * @throws IllegalArgumentException if the handler cannot be serialized, or no worker can ever be trusted
     */
    public HandlerTasks(Job job, Class<?> creator, ConsumeOptions options, EntryHandler<? super T> handler) {
        this.job = job;
        this.context = job.context();
        this.program = TaskFuture.programOf(Objects.requireNonNull(handler, "handler must not be null"), creator);
        this.timeoutMillis = options.timeout().map(Duration::toMillis).orElse(0L);
        this.handler = timeoutMillis == 0
                ? handler
                : new HandlerTask.Timed<T>(
                        handler, timeoutMillis, context.grid().placement() != WorkerPlacement.IN_PROCESS);
        this.accepted = options.results().acceptedFromUntrusted();
        boolean isStanding = context.grid().placement() == WorkerPlacement.STANDING;
        if (isStanding && !accepted.isEmpty()) {
            context.trusted().admitUntrusted();
        }
        this.areAllTrusted = !isStanding || context.trusted().isRequired();
        if (!areAllTrusted) {
            context.trusted().requireKey("a consumer needs a trusted worker");
        }
        job.announcer().accept(future(null, new RunningAttempt(1, false)));
        countWorkersIfDue();
    }

    private TaskFuture<@Nullable Object> future(@Nullable T entry, RunningAttempt attempt) {
        return new TaskFuture<>(
                new HandlerTask<T>(handler, entry, attempt.number(), attempt.isLast()),
                program,
                context.grid().callbacks());
    }

    @Override
    public void start(T entry, RunningAttempt running, boolean mayBatch, Receiver receiver) {
        boolean needsTrustedWorker = !areAllTrusted
                && (running.isLast() || accepted.isEmpty() || running.number() > 1 && !lacksTrustedWorker);
        if (needsTrustedWorker && hasOnlyUntrustedWorkers()) {
            countWorkersIfDue();
            receiver.accept(NEEDS_TRUSTED_WORKER);
        } else {
            new Run(entry, running, new HandlerAttempt(needsTrustedWorker, mayBatch), receiver).submit();
        }
    }

    /** Returns whether entries that need a trusted worker would keep the others from the untrusted ones. */
    private boolean hasOnlyUntrustedWorkers() {
        return lacksTrustedWorker && !accepted.isEmpty();
    }

    @Override
    public void flush() {
        job.tasks().flush();
    }

    @Override
    public int slots() {
        return slots;
    }

    @Override
    public boolean hasWorker() {
        return noWorkerPauseNanos == 0;
    }

    @Override
    public void outlastOutages() {
        context.outage().removeLimit();
    }

    @Override
    public CompletableFuture<Optional<GridException>> closed() {
        var lifecycle = context.lifecycle(); // the callback must not keep the handler
        return lifecycle.closed().thenApply(any -> Optional.ofNullable(lifecycle.abortCause()));
    }

    @Override
    public void tick() {
        unfinished.forEach((future, run) -> {
            if (run.receiver.isLost()) {
                end(future, new Returned());
                future.cancel(true);
            } else if (future.isDone()) { // in case its verdict was lost for lack of memory
                future.onDone(run::onDone);
            }
        });
        withdraw(run -> run.receiver.isRecalled(), new Returned());
        if (hasOnlyUntrustedWorkers()) {
            withdraw(run -> run.attempt.needsTrustedWorker(), NEEDS_TRUSTED_WORKER);
        }
        countWorkersIfDue();
    }

    private void withdraw(Predicate<Run> isChosen, Verdict verdict) {
        Set<Integer> numbers = new HashSet<>();
        unfinished.forEach((future, run) -> {
            if (isChosen.test(run)) {
                numbers.add(future.task());
            }
        });
        if (!numbers.isEmpty()) {
            job.tasks().withdrawUnstarted(numbers::contains, future -> end(future, verdict));
        }
    }

    private void end(TaskFuture<?> future, Verdict verdict) {
        Run run = unfinished.get(future);
        if (run != null) {
            run.receiver.accept(verdict);
            unfinished.remove(future);
        }
    }

    @Override
    public void countWorkersIfDue() {
        if (System.nanoTime() - nextCountNanos >= 0 && isCounting.compareAndSet(false, true)) {
            DaemonThreads.start("gridspace-count-slots", this::count);
        }
    }

    private void count() {
        long startNanos = System.nanoTime();
        long usable = 0;
        try {
            long all = job.workers().slots(false);
            long trusted = areAllTrusted ? all : job.workers().slots(true);
            usable = accepted.isEmpty() ? trusted : all;
            if (usable > 0) { // the workers may still be there if it is the tracker that has gone
                slots = (int) Math.min(TaskWindow.MIN_TASKS / 2, usable);
            } else if (all > 0 && !lacksTrustedWorker) {
                context.print(
                        "The consumer waits, because " + NO_TRUSTED_WORKER
                                + ". To use untrusted workers, name the handler's result classes with ResultOptions.acceptFromUntrusted");
            }
            lacksTrustedWorker = trusted == 0 && all > 0;
        } finally {
            long now = System.nanoTime();
            noWorkerPauseNanos = usable > 0 ? 0 : NO_WORKER_NANOS.after(noWorkerPauseNanos);
            long pauseNanos =
                    Math.min(30 * COUNT_NANOS, Math.max(COUNT_NANOS, COUNT_PAUSE_FACTOR * (now - startNanos)));
            nextCountNanos = now + (usable > 0 ? pauseNanos : noWorkerPauseNanos);
            isCounting.set(false);
        }
    }

    /** One task for one entry. */
    private final class Run {
        private final T entry;
        private final RunningAttempt running;
        private final HandlerAttempt attempt;
        private final Receiver receiver;

        Run(T entry, RunningAttempt running, HandlerAttempt attempt, Receiver receiver) {
            this.running = running;
            this.entry = entry;
            this.attempt = attempt;
            this.receiver = receiver;
        }

        @SuppressWarnings("checkstyle:IllegalCatch") // the entry's serialization methods run
        void submit() {
            TaskFuture<@Nullable Object> future = future(entry, running);
            future.setHandlerAttempt(attempt);
            unfinished.put(future, this);
            try {
                job.submitter().accept(future);
                future.onDone(this::onDone);
            } catch (RejectedExecutionException e) {
                end(future, new Returned());
            } catch (GridException e) {
                end(future, new Postponed(String.valueOf(e.getMessage())));
            } catch (RuntimeException | Error e) {
                end(
                        future,
                        new Failed("cannot send the entry to a worker: " + StackTraces.summary(e), null, Cause.of(e)));
            }
        }

        private void onDone(TaskFuture<@Nullable Object> future) {
            Throwable failure = future.failure();
            boolean isTrusted = areAllTrusted || future.isResultTrusted();
            if (future.isCancelled()) {
                end(future, context.lifecycle().isShutdown() ? new Returned() : new Failed("its task was cancelled"));
            } else if (failure != null) {
                end(future, verdictOn(future, failure, isTrusted));
            } else if (isTrusted || isAccepted(future.join())) {
                end(future, HandlerTask.verdictOf(future.join()));
            } else if (unfinished.remove(future, this)) {
                rerunOnTrustedWorker();
            }
        }

        private boolean isAccepted(@Nullable Object value) {
            return !attempt.needsTrustedWorker()
                    && value instanceof Object[] results
                    && Stream.of(results).allMatch(result -> result != null && accepted.contains(result.getClass()));
        }

        private void rerunOnTrustedWorker() {
            if (!hasReportedRerun.getAndSet(true)) {
                context.print(
                        "An untrusted worker has returned a class that ResultOptions.acceptFromUntrusted does not name,"
                                + " or has rejected or postponed an entry. Nothing was written, and each such entry is handled again on a trusted worker");
            }
            context.grid()
                    .callbacks()
                    .execute(new Run(entry, running, new HandlerAttempt(true, false), receiver)::submit);
        }

        private Verdict verdictOn(TaskFuture<?> future, Throwable failure, boolean isTrusted) {
            if (future.hasTaskThrown()) {
                String place = future.machine().isEmpty() ? "" : " (on machine " + future.machine() + ")";
                String reason = StackTraces.summary(failure, HandlerTask.class) + place;
                return isTrusted ? new Failed(reason, failure, Cause.of(failure)) : new Failed(reason);
            } else if (context.lifecycle().abortCause() != null) {
                return new Returned();
            } else if (timeoutMillis > 0 && HandlerTask.Timed.hasCaused(failure, timeoutMillis)) {
                Throwable timeout = Verdict.timeout(timeoutMillis, new StackTraceElement[0]);
                return new Failed(timeout + ", and has ignored its interrupt", timeout, Cause.ORDINARY);
            }
            String reason = failure instanceof GridException
                    ? String.valueOf(failure.getMessage())
                    : StackTraces.summary(failure);
            boolean isWorkersFault =
                    future.hasResult(ResultEntry.Kind.REFUSED) || future.hasResult(ResultEntry.Kind.STORAGE_FAILED);
            boolean wasNeverQueued =
                    !future.hasResult() && (failure instanceof RequestDenied || failure instanceof PolicyDenied);
            return wasNeverQueued || isWorkersFault && isTrusted ? new Postponed(reason) : new Failed(reason);
        }
    }
}
