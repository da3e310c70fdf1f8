package org.gridspace.grid;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import org.gridspace.code.CountedBlob;
import org.gridspace.code.PackedTask;
import org.gridspace.code.ResidentCode;
import org.gridspace.grid.dispatch.JobDispatcher;
import org.gridspace.grid.dispatch.ResidentCall;
import org.gridspace.grid.dispatch.ResidentDispatch;
import org.gridspace.grid.dispatch.ResultVote;
import org.gridspace.grid.outcome.JobOutcomes;
import org.gridspace.grid.state.JobContext;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.submit.JobDispatchContext;
import org.gridspace.grid.submit.JobEntryWriter;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResidentReport;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.task.GridFunction;
import org.gridspace.travel.ResidentStep.Kind;
import org.jspecify.annotations.Nullable;

/** Submits the factories and calls of one job's residents as tasks, and passes them to a {@link ResidentDispatch}. Thread-safe. */
final class JobResidents implements ResidentDispatch.Job {
    private final JobContext context;
    private final TaskSubmitter submitter;
    private final JobEntryWriter sender;
    private final JobDispatcher dispatcher;
    private final JobOutcomes outcomes;
    private final JobDispatchContext workers;
    private final ResidentCode.OfJob code = new ResidentCode.OfJob();
    private volatile @Nullable Latest latest;
    private int count; // guarded by this

    /** The code of the last call, which includes that of all earlier ones. */
    private record Latest(PackedTask packed, QueuedTaskEntry entry, Class<?> program) {}

    /** Creates and counts the future of a factory or a function. */
    interface Futures {
        <R extends @Nullable Object> ExecutorFuture<R> submit(Object function, Consumer<ExecutorFuture<R>> submission);
    }

    JobResidents(
            JobContext context,
            TaskSubmitter submitter,
            JobEntryWriter sender,
            JobDispatcher dispatcher,
            JobOutcomes outcomes,
            JobDispatchContext workers) {
        this.context = context;
        this.submitter = submitter;
        this.sender = sender;
        this.dispatcher = dispatcher;
        this.outcomes = outcomes;
        this.workers = workers;
    }

    /** Implements {@link GridExecutor#resident}. */
    <T extends @Nullable Object> Resident<T> create(Callable<T> factory, Futures futures) {
        if (context.options().scheduling().needs().quorum() > 1) {
            throw new IllegalStateException("a job with a quorum cannot have residents, because only one worker holds"
                    + " each value; create them with an executor without a quorum");
        }
        context.lifecycle().requireOpen();
        sender.requestOffersForResidents();
        var resident = new RemoteResident<T>(futures);
        resident.submit(Kind.CREATE, factory);
        return resident;
    }

    private final class RemoteResident<T extends @Nullable Object> implements Resident<T> {
        private final Futures futures;
        private final ResidentCode ownCode = new ResidentCode(code);

        /** The large values of earlier calls. Many calls may share one, which takes its room in the history only once. */
        private final Set<CountedBlob> counted = Collections.newSetFromMap(new WeakHashMap<>());

        // The JobResidents guards counted and the following fields.
        private ResidentDispatch.@Nullable Handle handle;
        private boolean isClosed;

        RemoteResident(Futures futures) {
            this.futures = futures;
        }

        @Override
        public <R extends @Nullable Object> GridFuture<R> read(GridFunction<T, R> function) {
            return submit(Kind.READ, function);
        }

        @Override
        public <R extends @Nullable Object> GridFuture<R> update(GridFunction<T, R> function) {
            return submit(Kind.UPDATE, function);
        }

        private <R extends @Nullable Object> GridFuture<R> submit(Kind kind, Object function) {
            return futures.<R>submit(Objects.requireNonNull(function, "function must not be null"), future -> {
                synchronized (JobResidents.this) { // the calls must reach the dispatch in the order of their code
                    if (isClosed) {
                        throw new RejectedExecutionException("the resident has been closed");
                    }
                    submitter.submitCall(
                            function, future, ownCode.ofCall(kind != Kind.READ), call -> accept(kind, future, call));
                }
            });
        }

        private void accept(Kind kind, TaskFuture<?> future, TaskSubmitter.Call call) {
            ResidentCode.Replay replay = ownCode.accept(context.grid().packer(), future.program(), kind);
            latest = new Latest(call.packed(), call.entry(), future.program());
            byte[] bytes = Objects.requireNonNull(call.entry().task);
            List<CountedBlob> blobs = call.captured().blobs();
            long storedBytes = blobs.stream()
                    .filter(counted::add)
                    .mapToLong(CountedBlob::bytes)
                    .sum();
            var packed = new ResidentCall.Packed(bytes, blobs, storedBytes, call.captured()::release);
            var accepted = new ResidentCall(kind, call.task(), packed, replay);
            dispatcher.watchDeadline(call.task());
            future.onDone(done -> {
                if (done.isCancelled()) {
                    call.task().withdrawn();
                }
            });
            if (handle == null) {
                handle = dispatcher.residents(JobResidents.this).create("resident " + count++, accepted);
            } else {
                handle.add(accepted);
            }
        }

        @Override
        public void close() {
            synchronized (JobResidents.this) {
                isClosed = true;
                Objects.requireNonNull(handle).close();
            }
        }
    }

    @Override
    public QueuedTaskEntry newAttempt() {
        Latest current = Objects.requireNonNull(latest);
        sender.prepare(current.packed, () -> {});
        QueuedTaskEntry attempt = current.entry.withoutTask();
        attempt.attempt = ThreadLocalRandom.current().nextLong();
        attempt.queuedMillis = context.lifecycle().statistics().ageMillis();
        return attempt;
    }

    @Override
    public int java() {
        return Objects.requireNonNull(Objects.requireNonNull(latest).entry.java);
    }

    @Override
    public boolean mayBatch() {
        return !context.trusted().areInProcess();
    }

    @Override
    public void report(ResidentReport residents) {
        context.lifecycle().statistics().setResidents(residents);
    }

    @Override
    public long slots() {
        return workers.slots(false);
    }

    @Override
    public ResidentCall.Packed pack(Object request) {
        return submitter.packRequest(
                request,
                scratchFuture(),
                ResidentCode.Widening.NONE,
                (task, captured) -> new ResidentCall.Packed(task.bytes(), List.of(), 0, captured::release));
    }

    private TaskFuture<?> scratchFuture() {
        return new TaskFuture<@Nullable Object>(
                () -> null,
                Objects.requireNonNull(latest).program,
                context.grid().callbacks());
    }

    @Override
    public CompletableFuture<ResultVote> read(TaskResultEntry result, boolean isTrusted) {
        var vote = new CompletableFuture<ResultVote>();
        TaskFuture<?> into = scratchFuture();
        into.setOfResident();
        outcomes.read(result, isTrusted, System.nanoTime(), into, into, read -> {
            Throwable failure = read.isCancelled() || !read.isDone() ? new CancellationException() : read.failure();
            vote.complete(new ResultVote(result, failure == null ? read.join() : null, failure, false, isTrusted));
        });
        return vote;
    }
}
