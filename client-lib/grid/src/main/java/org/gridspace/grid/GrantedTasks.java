package org.gridspace.grid;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.GridException;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.dispatch.Dispatcher;
import org.gridspace.grid.dispatch.Errand;
import org.gridspace.grid.dispatch.Vote;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskEntry;

/** Joins the futures of a job whose tasks are granted to its {@link Dispatcher}. Thread-safe. */
final class GrantedTasks {
    /** Tasks stay here until they have ended, and take a quarter of the heap at most. */
    private static final int MOST_KIBIBYTES = (int) Math.min(
            Integer.MAX_VALUE,
            Math.max(2L * TaskEntry.MAX_BYTES, Runtime.getRuntime().maxMemory() / 4) >> 10);

    private final Dispatcher dispatcher;
    private final Master master;
    private final JobLife life;
    private final Executor threads;
    private final Semaphore room = new Semaphore(MOST_KIBIBYTES);

    /** What a job does with any result. */
    interface Master {
        /**
         * Completes a future as a result says, now or on another thread, and then runs {@code then}.
         *
         * @param printsTo keeps what the task has printed
         */
        void read(ResultEntry result, TaskFuture<?> printsTo, TaskFuture<?> into, Runnable then);

        /** A result counts. */
        void counted(ResultEntry result);

        /** Nobody will read it. */
        void discard(ResultEntry result);

        /** What a future says of a task that couldn't be written. */
        GridException notWritten(Throwable failure);
    }

    /** @param threads read results */
    GrantedTasks(Dispatcher dispatcher, Master master, JobLife life, Executor threads) {
        this.dispatcher = dispatcher;
        this.master = master;
        this.life = life;
        this.threads = threads;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    /** Hands a task to the dispatcher, as soon as there is room for its bytes. */
    void send(SubmittedTask submitted, TaskEntry entry, int java, boolean isSharing) {
        int kibibytes = (entry.task == null ? 0 : entry.task.length) >> 10;
        try {
            room.acquire(kibibytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RejectedExecutionException("interrupted while unfinished tasks filled a quarter of the heap", e);
        }
        dispatcher.submit(new Task(submitted, entry, Math.max(LaterTaskEntry.USUAL, java), !isSharing));
        submitted.atEnd(() -> {
            room.release(kibibytes);
            dispatcher.end(submitted.number(), true);
        });
    }

    void arrived(ResultEntry result) {
        dispatcher.arrived(result, () -> threads.execute(() -> master.discard(result)));
    }

    /** A task's future was cancelled. */
    void withdraw(SubmittedTask submitted, boolean mayInterrupt) {
        submitted.future().happened("cancelled");
        dispatcher.end(submitted.number(), mayInterrupt);
        life.drop(submitted);
    }

    /** Tasks that no worker was granted come back, in the order of their submission; all others are cancelled. */
    List<Runnable> withdrawAll() {
        List<SubmittedTask> tasks = new ArrayList<>(life.unfinished());
        tasks.sort(Comparator.comparingInt(SubmittedTask::number));
        Set<Integer> unbegun = dispatcher.endUnbegun();
        List<Runnable> never = new ArrayList<>();
        for (SubmittedTask task : tasks) {
            if (unbegun.contains(task.number())) {
                never.add(task.future());
                life.drop(task);
            } else {
                task.future().cancel(true);
            }
        }
        return never;
    }

    /** The job is over, and says what was checked. */
    CompletableFuture<?> close(String job, PrintStream out) {
        String heading = "[" + DeathCertificate.cleaned(job, DeathCertificate.MAX_LINE) + "] ";
        dispatcher.checked().forEach(line -> out.println(heading + line));
        return dispatcher.close();
    }

    private final class Task implements Errand {
        private final SubmittedTask submitted;
        private final TaskEntry entry;
        private final int java;
        private final boolean mayBeCopied;

        Task(SubmittedTask submitted, TaskEntry entry, int java, boolean mayBeCopied) {
            this.submitted = submitted;
            this.entry = entry;
            this.java = java;
            this.mayBeCopied = mayBeCopied;
        }

        @Override
        public TaskEntry entry() {
            return entry;
        }

        @Override
        public int java() {
            return java;
        }

        @Override
        public boolean mayBeCopied() {
            return mayBeCopied;
        }

        @Override
        public void note(String line) {
            submitted.future().happened(DeathCertificate.cleaned(line, DeathCertificate.MAX_LINE));
        }

        @Override
        public CompletableFuture<Vote> read(ResultEntry result) {
            submitted.future().answered();
            var vote = new CompletableFuture<Vote>();
            TaskFuture<?> trial = submitted.future().twin();
            threads.execute(
                    () -> master.read(result, submitted.future(), trial, () -> vote.complete(voteOf(result, trial))));
            return vote;
        }

        private Vote voteOf(ResultEntry result, TaskFuture<?> trial) {
            if (!trial.isDone()) {
                return new Vote(result, null, new TaskFailed("the task's result couldn't be read"));
            }
            try {
                return new Vote(result, trial.join(), null);
            } catch (CancellationException e) {
                return new Vote(result, null, e);
            } catch (CompletionException e) {
                return new Vote(result, null, e.getCause());
            }
        }

        @Override
        public void end(List<Vote> agreeing) {
            if (life.finish(submitted.number()) == null) {
                return;
            }
            Vote vote = agreeing.get(0);
            agreeing.forEach(each -> master.counted(each.result()));
            life.tally().came(vote.result().kind);
            TaskFuture<?> future = submitted.future();
            future.endedBy(vote.result().worker);
            Throwable failure = vote.failure();
            if (ResultEntry.Kind.CANCELLED.toString().equals(vote.result().kind)) {
                future.cancel(false);
            } else if (failure == null) {
                future.succeed(vote.value());
            } else {
                future.fail(failure);
            }
            life.end(submitted);
        }

        @Override
        public void fail(Throwable why) {
            life.fail(submitted, master.notWritten(why));
        }
    }
}
