package org.gridspace.client;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.gridspace.client.consumer.ClaimWindow;
import org.gridspace.client.consumer.ConsumerLog;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.ExitDrain;
import org.gridspace.common.Texts;
import org.gridspace.entry.EntryType;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.insight.Question;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of a consumer: its threads, its state, and its end, also when the JVM exits. A subclass has the loop. It gets
 * entries from the {@link ClaimSource}, asks the {@link ClaimAdmission} whether to handle them, and ends each claim with a
 * {@link Settlement}. Thread-safe.
 */
abstract class ConsumerCore<T> implements EntryConsumer {
    /** The interval in which a waiting thread looks for changes that do not wake it. */
    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The time for which an exiting JVM waits for threads that have no entry, or that it has interrupted. */
    private static final long END_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(5);

    final Query<T> query;
    final ConsumeOptions options;
    final LongSupplier clock;
    final ConsumerLog log;
    final ClaimSource<T> source;
    final ClaimAdmission<T> admission;
    final ClaimWindow window;

    private final @Nullable TestHooks hooks;
    private final long graceMillis;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CountDownLatch threadsEnded = new CountDownLatch(1);
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final BooleanSupplier exitAction = this::drain;
    private final AtomicReference<@Nullable GridException> failure = new AtomicReference<>();
    private volatile boolean isGraceOver;
    private volatile long reportedAtNanos;

    ConsumerCore(TypedSpace view, Query<T> query, ConsumeOptions options, ClaimWindow.Route route) {
        if (query.template().entry().type().isJobEntry()) {
            throw new IllegalArgumentException(query.template().entry().type().className()
                    + " is reserved for running jobs, and cannot be consumed");
        }
        var operations = new ClaimOperations(view);
        this.query = query;
        this.options = Objects.requireNonNull(options, "options must not be null");
        this.graceMillis = options.grace().toMillis();
        this.hooks = TestHooks.of(operations.space().address().spaceId());
        this.clock = hooks == null ? System::nanoTime : hooks::nanoTime;
        this.reportedAtNanos = clock.getAsLong();
        this.log = new ConsumerLog(toString(), clock);
        this.source = new ClaimSource<>(this, operations);
        this.admission = new ClaimAdmission<>(this);
        // With a single attempt, the program relies on a handler that never runs twice for an entry.
        this.window = new ClaimWindow(
                route, options.claimsAhead() && options.retry().policy().attempts() > 1, clock);
    }

    /** Claims and handles entries until the consumer stops. Runs on each of its threads, and again after a lack of memory. */
    abstract void run() throws InterruptedException;

    /** Returns the calling thread's claims without counting an attempt, because {@link #run} has ended. */
    abstract void cleanUp();

    /** Makes the threads notice that the consumer is stopping, or that claims are {@linkplain #isLost lost}. Must not block. */
    abstract void wake();

    /** Returns the number of claims that have not ended. */
    abstract int openClaims();

    /** Returns the number of handlers that can run at once. */
    abstract int slots();

    /** Returns whether there is a worker for the handler. */
    boolean hasWorker() {
        return true;
    }

    /** Lets other consumers that wait get the next entry, because this one has just failed. Must not block. */
    void yieldToOthers() {}

    /** Deals with a thread on which the program has called {@code System.exit}, and which will therefore never go on. */
    abstract void onExitCalled(Thread thread);

    final EntryConsumer start(int threadCount) {
        ExitDrain.add(exitAction);
        source.open();
        for (int i = 1; i <= threadCount; i++) {
            addThread();
        }
        List<Thread> all = List.copyOf(threads);
        all.forEach(Thread::start);
        if (hooks != null) {
            hooks.onConsumer(new TestHooks.RunningConsumer(className(), all, () -> stop(null), source::idleMark));
        }
        return this;
    }

    /** Adds a thread, which the caller must start. */
    final Thread addThread() {
        Thread thread = DaemonThreads.create(
                "gridspace-consumer-" + EntryType.simpleName(className()) + "-" + (threads.size() + 1), this::runToEnd);
        threads.add(thread);
        return thread;
    }

    /** Another thread's handler can use up the heap, which is free again as soon as that handler has failed. */
    @SuppressWarnings("checkstyle:IllegalCatch") // the boundary of a thread
    private void runToEnd() {
        try {
            if (ExitDrain.isExiting()) { // too late to be drained; the pause slows a loop that restarts the consumer
                pause(END_NANOS);
                stop(null);
            }
            for (boolean isAgain = false; ; isAgain = true) {
                try {
                    if (isAgain) {
                        cleanUp();
                        log.warn("has run out of memory, and continues");
                    }
                    run();
                    return;
                } catch (OutOfMemoryError e) {
                    LockSupport.parkNanos(TICK_NANOS); // allocates nothing
                }
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            stop(new GridUnavailable(this + " has ended unexpectedly: " + e, e));
        } finally {
            try {
                cleanUp();
            } finally {
                onThreadEnded(Thread.currentThread());
            }
        }
    }

    /** Records that a thread will do no more work. */
    private void onThreadEnded(Thread thread) {
        threads.remove(thread);
        if (threads.isEmpty()) {
            end();
        }
    }

    private void end() {
        ExitDrain.remove(exitAction);
        source.close();
        ended.complete(null);
        threadsEnded.countDown();
    }

    final CompletableFuture<Void> ended() {
        return ended;
    }

    /** Lets the running handlers finish while the JVM exits, or before the space closes. Returns whether they have. */
    final boolean drain() {
        stop(null);
        try {
            int unfinished = awaitClaims();
            if (unfinished > 0) {
                log.tell("gives up " + Texts.counted(unfinished, "entry", "entries")
                        + (ExitDrain.isExiting() ? ", because the program must exit" : ", because it must stop")
                        + ". The results are discarded, and "
                        + (source.isWaiting()
                                ? "the attempts count, because the space is unreachable"
                                : "the handlers will run again without using an attempt"));
                isGraceOver = true;
                wake();
            }
            threadsEnded.await(END_NANOS, TimeUnit.NANOSECONDS);
            return unfinished == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            end(); // a shutdown hook may be waiting in close()
        }
    }

    /** Waits for the open claims for up to the grace period, and returns how many are left. */
    private int awaitClaims() throws InterruptedException {
        long startNanos = clock.getAsLong();
        for (boolean hasTold = false; ; hasTold = true) {
            for (Thread thread : List.copyOf(threads)) {
                if (Stream.of(thread.getStackTrace()).anyMatch(ConsumerCore::isExit)) {
                    onExitCalled(thread);
                    onThreadEnded(thread);
                }
            }
            int open = threadsEnded.await(TICK_NANOS, TimeUnit.NANOSECONDS) ? 0 : openClaims();
            if (open == 0
                    || ExitDrain.isCutShort()
                    || TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - startNanos) >= graceMillis) {
                return open;
            } else if (!hasTold) {
                log.tell("waits up to " + (graceMillis % 1_000 == 0 ? graceMillis / 1_000 + " s" : graceMillis + " ms")
                        + " to finish " + Texts.counted(open, "entry", "entries")
                        + (ExitDrain.isExiting() ? " before the program exits" : ""));
            }
        }
    }

    private static boolean isExit(StackTraceElement frame) {
        return frame.getClassName().equals(Runtime.class.getName())
                && frame.getMethodName().equals("exit");
    }

    /** Tells the space the slots of a consumer that claims ahead, which its number of claims does not show. */
    final void reportSlotsIfDue(SessionClaim<T> claim) {
        long now = clock.getAsLong();
        if (now - reportedAtNanos >= REPORT_NANOS) {
            reportedAtNanos = now;
            var unused = source.ask(new Question.Consumption(claim.typeId(), slots()));
        }
    }

    /** Tells the window what a request has found. */
    final void onAnswered(Optional<List<SessionClaim<T>>> found) {
        found.ifPresentOrElse(
                claims -> window.onClaimed(
                        claims.stream().mapToInt(SessionClaim::bytes).max().orElse(0)),
                window::onEmpty);
    }

    /** Returns whether a claim's results will not be committed, so that its handler is to be ended. */
    final boolean isLost(SessionClaim<T> claim) {
        return isGraceOver || claim.isLost();
    }

    /** Makes the consumer end, without waiting. {@code why} is null for an orderly end. */
    final void stop(@Nullable GridException why) {
        if (why != null && !isStopping() && failure.compareAndSet(null, why)) {
            log.error("stops: " + why.getMessage());
        }
        stopping.countDown();
        wake();
    }

    final boolean isStopping() {
        return stopping.getCount() == 0;
    }

    /** Waits for the given time, or until the consumer stops. */
    final void pause(long nanos) throws InterruptedException {
        stopping.await(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public final State state() {
        if (failure.get() != null) {
            return State.FAILED;
        } else if (ended.isDone()) {
            return State.STOPPED;
        }
        return source.isWaiting() || !hasWorker() || admission.isAside() ? State.WAITING : State.RUNNING;
    }

    @Override
    public final void await() throws InterruptedException {
        threadsEnded.await();
        GridException why = failure.get();
        if (why != null) {
            throw why;
        }
    }

    @Override
    public final void close() {
        stop(null);
        try {
            if (!threads.contains(Thread.currentThread())) {
                threadsEnded.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public final String toString() {
        return "The consumer of " + className();
    }

    private String className() {
        return query.template().entry().type().className();
    }
}
