package org.gridspace.grid.consume;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.EntryHandler;
import org.gridspace.client.Reject;
import org.gridspace.client.consumer.RunningAttempt;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.TaskFailed;
import org.jspecify.annotations.Nullable;

/**
 * The task that passes one entry to a consumer's handler. Sandboxes load it from the program's class path.
 *
 * @param entry null only in the task that announces a job, which never runs
 */
public record HandlerTask<T>(
        EntryHandler<? super T> handler, @Nullable T entry, int attempt, boolean isLast)
        implements Callable<@Nullable Object> {

    /** Returns the handler's verdict in its {@linkplain #encode encoded form}, or throws the exception that fails the attempt. */
    @Override
    @SuppressWarnings("checkstyle:IllegalCatch") // a decision may be the cause of any exception
    public Object call() throws Exception {
        try {
            return encode(Verdict.ofReturned(
                    new RunningAttempt(attempt, isLast).call(() -> handler.handle(Objects.requireNonNull(entry)))));
        } catch (Exception thrown) {
            Verdict decided = Verdict.decidedBy(thrown);
            if (decided == null) {
                throw thrown;
            }
            return encode(decided);
        }
    }

    /**
     * Encodes results as an array, so that the program runs no code of a collection that a worker has chosen. Any other verdict
     * becomes a list of its kind and components. A program can read that from any worker, and the job does not count it as a failure.
     */
    private static Object encode(Verdict verdict) {
        if (verdict instanceof Verdict.Failed failed) {
            return List.of("failed", failed.reason(), failed.cause().name());
        } else if (verdict instanceof Verdict.Rejected rejected) {
            return List.of("rejected", rejected.reason());
        } else if (verdict instanceof Verdict.Postponed postponed) {
            return List.of("postponed", postponed.reason(), Long.toString(postponed.delayMillis()));
        }
        return ((Verdict.Handled) verdict).results().toArray();
    }

    /** Decodes what {@link #call} has returned. */
    static Verdict verdictOf(@Nullable Object value) {
        if (!(value instanceof List<?> parts)) {
            return value instanceof Object[] results
                    ? new Verdict.Handled(Arrays.asList(results))
                    : Verdict.ofReturned(null);
        }
        String reason = String.valueOf(parts.get(1));
        return switch (String.valueOf(parts.get(0))) {
            case "rejected" -> rejection(reason);
            case "postponed" -> new Verdict.Postponed(reason, Long.parseLong(String.valueOf(parts.get(2))), true);
            default -> new Verdict.Failed(reason, null, Verdict.Cause.valueOf(String.valueOf(parts.get(2))));
        };
    }

    /** Gives the listener for failures an exception, as it gets from a handler on a thread. */
    private static Verdict rejection(String reason) {
        var reject = new Reject(reason);
        reject.setStackTrace(new StackTraceElement[0]); // these frames are not the handler's
        return new Verdict.Rejected(reason, reject);
    }

    /**
     * Gives a handler a time limit on a worker, because only there is its start known.
     *
     * @param isInSandbox whether the process runs nothing but this task, and may therefore be ended
     */
    public record Timed<T>(EntryHandler<? super T> handler, long timeoutMillis, boolean isInSandbox)
            implements EntryHandler<T> {
        /** The time for which a handler may run on after its interrupt. */
        private static final long INTERRUPTED_MILLIS = 1_000;

        /** The exit code of the Unix command {@code timeout}. */
        private static final int TIMED_OUT = 124;

        /** Returns whether the time limit has ended a task's sandbox. Before that limit, the exit code is the handler's own. */
        static boolean hasCaused(Throwable failure, long timeoutMillis) {
            return failure instanceof TaskFailed failed
                    && failed.certificate()
                            .filter(death -> death.exitCode().orElse(0) == TIMED_OUT)
                            .flatMap(DeathCertificate::ran)
                            .filter(ran -> ran.toMillis() >= timeoutMillis)
                            .isPresent();
        }

        @Override
        public Collection<?> handle(T entry) throws Exception {
            RunningAttempt attempt = Objects.requireNonNull(RunningAttempt.ofThisThread());
            var run = new FutureTask<Collection<?>>(() -> attempt.call(() -> handler.handle(entry)));
            Thread thread = DaemonThreads.create("gridspace-handler", run);
            thread.start();
            try {
                return run.get(timeoutMillis, TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof Exception thrown ? thrown : e;
            } catch (TimeoutException e) {
                throw end(thread);
            } finally {
                run.cancel(true); // the task itself may have been interrupted
            }
        }

        @SuppressWarnings({"SystemExitOutsideMain", "checkstyle:RegexpSinglelineJava"}) // nothing else stops a thread
        private TimeoutException end(Thread thread) throws InterruptedException {
            TimeoutException timeout = Verdict.timeout(timeoutMillis, thread.getStackTrace());
            thread.interrupt();
            if (isInSandbox) {
                thread.join(INTERRUPTED_MILLIS);
                if (thread.isAlive()) {
                    timeout.printStackTrace(System.err); // becomes the task's output
                    System.exit(TIMED_OUT);
                }
            }
            return timeout;
        }
    }
}
