package org.gridspace.spring;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.rmi.RemoteException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.StandingLock;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@linkplain OutboxRound rounds} on its own thread until the table is empty: at the start, after each commit in this process,
 * and when a row has stayed from one poll to the next. The instances take turns through a lock of the space, which each holds for one
 * round. The thread is never interrupted, because that can close the files of an embedded database. Thread-safe.
 */
final class OutboxRelay implements AutoCloseable {
    private static final Logger LOG = System.getLogger(OutboxRelay.class.getName());
    private static final Backoff RETRY_MILLIS = new Backoff(50, 2_000);
    private static final Duration STALL = Duration.ofMinutes(1);

    private final OutboxTable table;
    private final GridConnection connection;
    private final Times times;
    private final ScheduledThreadPoolExecutor thread = new ScheduledThreadPoolExecutor(
            1, DaemonThreads.named("gridspace-outbox"), new ThreadPoolExecutor.DiscardPolicy());
    private final AtomicReference<OutboxTable.@Nullable Span> examined = new AtomicReference<>();
    private volatile @Nullable StandingLock lock;

    /** The end of the last poll or page that has succeeded. */
    private volatile long progressNanos = System.nanoTime();

    // Guarded by this.
    private long wakeUps;
    private CompletableFuture<Void> work = CompletableFuture.completedFuture(null);
    private @Nullable TestHooks test;

    // Confined to the thread.
    private long retryMillis;
    private long polledPosition = OutboxTable.NONE;

    /**
     * The relay's periods.
     *
     * @param poll the time between two looks for rows that another instance has left
     * @param turn the time after which a round loses the lock, so that a hung database connection does not stop the other instances
     * @param close the time for which closing waits for the last rows
     */
    record Times(Duration poll, Duration turn, Duration close) {
        static final Times DEFAULT = new Times(Duration.ofSeconds(5), Duration.ofSeconds(30), Duration.ofSeconds(5));
    }

    OutboxRelay(OutboxTable table, GridConnection connection, Times times) {
        this.table = table;
        this.connection = connection;
        this.times = times;
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    void start() {
        wake();
        long millis = times.poll().toMillis();
        ScheduledFuture<?> unused = thread.scheduleWithFixedDelay(this::poll, millis, millis, TimeUnit.MILLISECONDS);
    }

    /** Relays the rows that are committed by now. Does not block. */
    synchronized void wake() {
        wakeUps++;
        TestHooks hooks = testHooks();
        if (hooks != null && !hooks.equals(test)) {
            hooks.onRelay(new TestHooks.RunningConsumer("the outbox " + table, List.of(), this::flush, this::idleMark));
        }
        test = hooks;
        if (work.isDone()) {
            work = new CompletableFuture<>();
            thread.execute(this::relay);
        }
    }

    /** Returns whether the relay has been unable to read its table or to move its rows for a minute. Does not block. */
    boolean isStalled(long nowNanos) {
        return nowNanos - progressNanos > STALL.toNanos();
    }

    /** Returns the time of day by which the rounds compute delays. */
    long nowMillis() {
        TestHooks hooks = testHooks();
        return hooks == null ? System.currentTimeMillis() : hooks.currentTimeMillis();
    }

    private @Nullable TestHooks testHooks() {
        GridConnection.Link link = connection.link();
        return link == null
                ? null
                : TestHooks.of(link.space().standard().address().spaceId());
    }

    private synchronized @Nullable Object idleMark() {
        return work.isDone() || thread.isShutdown() ? work : null;
    }

    private synchronized long wakeUps() {
        return wakeUps;
    }

    /** Returns false if a wake-up has come in the meantime. */
    private synchronized boolean finish(long seenWakeUps) {
        return wakeUps == seenWakeUps && work.complete(null);
    }

    /** A row that is new to this poll is left to the instance that has committed it. */
    private void poll() {
        if (idleMark() == null) {
            return;
        }
        try {
            long earlier = polledPosition;
            polledPosition = table.firstPosition();
            progressNanos = System.nanoTime();
            if (polledPosition != OutboxTable.NONE && polledPosition == earlier) {
                wake();
            }
        } catch (RuntimeException | OutOfMemoryError e) { // either would end all later polls
            wake(); // reports the failure, and retries
        }
    }

    private void relay() {
        try {
            while (!thread.isShutdown()) {
                long seenWakeUps = wakeUps();
                if (retryMillis > 0) {
                    runRound(table.firstPosition()); // a cheap test of whether the obstacle is gone
                }
                long end = table.endOfPage(OutboxTable.NONE);
                runRound(end);
                progressNanos = System.nanoTime();
                if (retryMillis > 0) {
                    LOG.log(Level.INFO, "The outbox " + table + " relays its rows again");
                    retryMillis = 0;
                }
                if (end == OutboxTable.NONE && finish(seenWakeUps)) {
                    return;
                }
            }
        } catch (RemoteException | RuntimeException | OutOfMemoryError e) {
            if (retryMillis == 0 && !thread.isShutdown()) {
                Throwable reason = e instanceof CompletionException ? e.getCause() : e;
                LOG.log(
                        Level.WARNING,
                        "The outbox " + table + " cannot relay its rows, and will keep trying: " + reason);
            }
            retryMillis = RETRY_MILLIS.after(retryMillis);
            ScheduledFuture<?> unused = thread.schedule(this::relay, retryMillis, TimeUnit.MILLISECONDS);
        }
    }

    private void runRound(long lastPosition) throws RemoteException {
        if (lastPosition == OutboxTable.NONE) {
            return;
        }
        RemoteSpace space = connection.await(Duration.ofSeconds(1)).space().standard();
        String name = "gridspace-outbox:" + table.plainName();
        var turn = new CompletableFuture<Void>();
        try (StandingLock requested = StandingLock.of(space.client(), name)) {
            lock = requested;
            long token = requested.held().join();
            CompletableFuture<?> unused = turn.orTimeout(times.turn().toMillis(), TimeUnit.MILLISECONDS)
                    .whenComplete((done, late) -> requested.close());
            new OutboxRound(table, TypedSpace.of(space.guarded(name, token)), examined).relayUpTo(lastPosition);
        } finally {
            turn.complete(null);
        }
    }

    /** Waits briefly for the rows that are on their way. Those that are left stay in the table. */
    private void flush() {
        CompletableFuture<Void> rest;
        synchronized (this) {
            rest = work.copy();
        }
        if (!rest.isDone() && connection.isConnected()) {
            rest.completeOnTimeout(null, times.close().toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    @Override
    public void close() {
        flush();
        thread.shutdown();
        StandingLock last = lock;
        if (last != null) {
            last.close();
        }
    }
}
