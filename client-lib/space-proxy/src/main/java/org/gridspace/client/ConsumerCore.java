package org.gridspace.client;

import java.lang.ref.WeakReference;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.gridspace.client.consumer.ClaimWindow;
import org.gridspace.client.consumer.ConsumerLog;
import org.gridspace.client.consumer.ConsumerMachine;
import org.gridspace.client.consumer.ConsumerTimes;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.consumer.ThreadRunner;
import org.gridspace.client.session.ClientEnvironment;
import org.gridspace.common.ExitDrain;
import org.gridspace.common.QuantityFormat;
import org.gridspace.entry.EntryType;
import org.gridspace.failure.GridException;
import org.jspecify.annotations.Nullable;

/**
 * The life cycle of a consumer: its start, its state, and its end, also when the JVM exits. Each of its {@link ConsumerThreads}
 * serves one lane of a {@link ConsumerMachine}, whose actions the {@link ConsumerDriver} performs. Thread-safe.
 */
final class ConsumerCore<T> implements EntryConsumer {
    final Query<T> query;
    final ConsumeOptions options;
    final ClientEnvironment environment;
    final LongSupplier clock;
    final ConsumerLog log;
    final ClaimSource<T> source;
    final ClaimWindow window;
    final ConsumerThreads threads;
    final ConsumerDriver<T> driver;
    final ConsumerMachine machine;

    private final @Nullable TestHooks hooks;
    private final long graceMillis;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final CompletableFuture<Void> threadsEnded = new CompletableFuture<>();
    private final BooleanSupplier exitAction = this::drain;
    private final AtomicReference<@Nullable GridException> failure = new AtomicReference<>();

    ConsumerCore(TypedSpace view, Query<T> query, ConsumeOptions options, HandlerRunner<T> runner) {
        if (query.template().entry().type().isJobEntry()) {
            throw new IllegalArgumentException(query.template().entry().type().className()
                    + " is reserved for running jobs, and cannot be consumed");
        }
        var operations = new ClaimOperations(view);
        this.query = query;
        this.options = Objects.requireNonNull(options, "options must not be null");
        this.graceMillis = options.grace().toMillis();
        this.hooks = TestHooks.of(operations.space().address().spaceId());
        this.environment = operations.client().environment();
        this.clock = hooks == null ? environment::nanoTime : hooks::nanoTime;
        this.log = new ConsumerLog(toString(), clock);
        this.source = new ClaimSource<>(this, operations);
        boolean isOnThreads = runner instanceof ThreadRunner;
        // With a single attempt, the program relies on a handler that never runs twice for an entry.
        this.window = new ClaimWindow(
                isOnThreads ? ClaimWindow.Route.THREADS : ClaimWindow.Route.WORKERS,
                options.claimsAhead() && options.retry().policy().attempts() > 1,
                clock);
        this.threads = new ConsumerThreads(
                this, "gridspace-consumer-" + EntryType.simpleName(className()), isOnThreads ? runner.slots() : 1);
        this.driver = new ConsumerDriver<>(this, runner);
        this.machine = driver.machine;
    }

    EntryConsumer start() {
        if (environment.isReal()) { // a simulated consumer stops with its simulated machine
            ExitDrain.add(exitAction);
            source.open();
        }
        var self = new WeakReference<>(this); // a job, which keeps the callback, may outlive this consumer
        driver.runner
                .closed()
                .thenAccept(why -> Optional.ofNullable(self.get()).ifPresent(it -> it.stop(why.orElse(null))));
        environment.checkAfterEachEvent(machine::checkInvariants);
        threads.start();
        if (hooks != null) {
            hooks.onConsumer(
                    new TestHooks.RunningConsumer(className(), threads.all, () -> stop(null), source::idleMark));
        }
        return this;
    }

    void end() {
        ExitDrain.remove(exitAction);
        source.close();
        ended.complete(null);
        threadsEnded.complete(null);
    }

    CompletableFuture<Void> ended() {
        return ended;
    }

    /** Lets the running handlers finish while the JVM exits, or before the space closes. Returns whether they have. */
    boolean drain() {
        stop(null);
        try {
            int unfinished = awaitClaims();
            if (unfinished > 0) {
                log.tell("gives up " + QuantityFormat.count(unfinished, "entry", "entries")
                        + (ExitDrain.isExiting() ? ", because the program must exit" : ", because it must stop")
                        + ". The results are discarded, and "
                        + (source.isWaiting()
                                ? "the attempts count, because the space is unreachable"
                                : "the handlers will run again without using an attempt"));
                machine.onGraceOver();
            }
            awaitEnd(ConsumerTimes.END_NANOS);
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
            threads.replaceExiting();
            int open = awaitEnd(ConsumerTimes.TICK_NANOS) ? 0 : openClaims();
            if (open == 0
                    || ExitDrain.isCutShort()
                    || TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - startNanos) >= graceMillis) {
                return open;
            } else if (!hasTold) {
                log.tell("waits up to " + (graceMillis % 1_000 == 0 ? graceMillis / 1_000 + " s" : graceMillis + " ms")
                        + " to finish " + QuantityFormat.count(open, "entry", "entries")
                        + (ExitDrain.isExiting() ? " before the program exits" : ""));
            }
        }
    }

    /** Returns the number of claims that have not ended. */
    int openClaims() {
        return machine.openClaims();
    }

    /** Makes the consumer end, without waiting. {@code why} is null for an orderly end. */
    void stop(@Nullable GridException why) {
        try {
            if (why != null && !isStopping() && failure.compareAndSet(null, why)) {
                log.error("stops: " + why.getMessage());
            }
        } finally {
            machine.onStop();
            threads.onStop();
        }
    }

    boolean isStopping() {
        return machine.isStopping();
    }

    /** Waits for at most the given time until the threads have ended, and returns whether they have. */
    private boolean awaitEnd(long nanos) throws InterruptedException {
        Thread me = Thread.currentThread();
        threadsEnded.thenRun(() -> environment.unpark(me));
        long startNanos = environment.nanoTime();
        for (long left = nanos;
                left > 0 && !threadsEnded.isDone();
                left = nanos - (environment.nanoTime() - startNanos)) {
            environment.park(this, nanos == Long.MAX_VALUE ? nanos : left);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        return threadsEnded.isDone();
    }

    @Override
    public State state() {
        if (failure.get() != null) {
            return State.FAILED;
        } else if (ended.isDone()) {
            return State.STOPPED;
        }
        driver.runner.countWorkersIfDue();
        return source.isWaiting() || !driver.runner.hasWorker() || machine.isAside() || threads.areAllStuck()
                ? State.WAITING
                : State.RUNNING;
    }

    @Override
    public void await() throws InterruptedException {
        awaitEnd(Long.MAX_VALUE);
        GridException why = failure.get();
        if (why != null) {
            throw why;
        }
    }

    @Override
    public void close() {
        stop(null);
        try {
            if (!threads.all.contains(Thread.currentThread())) {
                awaitEnd(Long.MAX_VALUE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public String toString() {
        return "The consumer of " + className();
    }

    private String className() {
        return query.template().entry().type().className();
    }
}
