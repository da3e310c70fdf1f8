package org.gridspace.client;

import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.session.Session;
import org.gridspace.common.Backoff;
import org.gridspace.common.DaemonThreads;
import org.gridspace.common.TokenBucket;
import org.gridspace.entry.EntryType;
import org.gridspace.failure.EntryUnusable;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.LeaseExpired;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.failure.TransactionEnded;
import org.gridspace.vocabulary.Timeout;
import org.gridspace.wire.ClaimRequest;
import org.jspecify.annotations.Nullable;

/**
 * The part that all consumers share: it finds a session to claim in, ends claims, reports failures, and tracks the consumer's
 * threads. A subclass decides when to claim, and runs the handler. Thread-safe.
 */
abstract class ConsumerCore<T> implements EntryConsumer {
    private static final System.Logger LOG = System.getLogger(EntryConsumer.class.getName());
    private static final Backoff PAUSE_MILLIS = new Backoff(50, 1_000);

    private static final long POSTPONE_MILLIS = 10_000;

    /** A warning costs ten tokens, so there are ten at once, and then one in ten seconds. */
    private static final int WARNING_COST = 10;

    private final RemoteSpace space;
    private final Query<T> query;
    private final QuerySet<T> unpacker;
    private final Retry retry;
    private final ResultOptions options;
    private final long outageNanos = Timeout.SPACE_OUTAGE.nanos();
    private final TokenBucket warnings = new TokenBucket(1, 10L * WARNING_COST, System.nanoTime());
    private final AtomicInteger omittedWarnings = new AtomicInteger();
    private final AtomicBoolean hasAnnouncedLimit = new AtomicBoolean();
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private final Supplier<CompletableFuture<?>> exitAction = this::onExit;
    private final AtomicReference<@Nullable GridException> failure = new AtomicReference<>();
    private volatile SpaceClient client;
    private volatile boolean isRefused; // whether the space has refused results since the last pause
    private volatile String obstacle = ""; // why claims fail at present; written under the monitor
    private long pauseMillis; // guarded by this, as is the next field
    private long obstacleSinceNanos;

    ConsumerCore(TypedSpace view, Query<T> query, Retry retry, ResultOptions results) {
        if (query.template().entry().type().isJobEntry()) {
            throw new IllegalArgumentException(query.template().entry().type().className()
                    + " is reserved for running jobs, and cannot be consumed");
        }
        var operations = new ClaimOperations(view);
        this.space = operations.space();
        this.query = query;
        this.unpacker = QuerySet.of(query);
        this.retry = Objects.requireNonNull(retry, "retry must not be null");
        this.options = results;
        this.client = operations.client();
    }

    /** Claims and handles entries until the consumer stops. Runs on each of its threads. */
    abstract void run() throws InterruptedException;

    /** Wakes the threads, because the consumer is stopping. Must not block. */
    abstract void wake();

    /** Called when the JVM exits. The session is closed afterwards, which returns all claims without counting an attempt. */
    CompletableFuture<?> onExit() {
        stop(null);
        return CompletableFuture.completedFuture(null);
    }

    final EntryConsumer start(int threadCount) {
        SpaceClients.addExitAction(exitAction);
        for (int i = 1; i <= threadCount; i++) {
            threads.add(DaemonThreads.create(
                    "gridspace-consumer-" + EntryType.simpleName(className()) + "-" + i, this::runToEnd));
        }
        List<Thread> all = List.copyOf(threads);
        all.forEach(Thread::start);
        TestHooks hooks = TestHooks.of(space.address().spaceId());
        if (hooks != null) {
            hooks.onConsumer(all, () -> stop(null));
        }
        return this;
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the boundary of a thread
    private void runToEnd() {
        try {
            run();
        } catch (InterruptedException | RuntimeException | Error e) {
            stop(new GridUnavailable(this + " has ended unexpectedly: " + e, e));
        } finally {
            onThreadEnded(Thread.currentThread());
        }
    }

    /** Records that a thread will do no more work. */
    final void onThreadEnded(Thread thread) {
        threads.remove(thread);
        if (threads.isEmpty()) {
            SpaceClients.removeExitAction(exitAction);
            ended.complete(null);
        }
    }

    final CompletableFuture<Void> ended() {
        return ended;
    }

    private void awaitEnd() throws InterruptedException {
        try {
            ended.get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("internal error: the end of a consumer never fails", e);
        }
    }

    /** Makes the consumer end, without waiting. {@code why} is null for an orderly end. */
    final void stop(@Nullable GridException why) {
        if (why != null && !isStopping() && failure.compareAndSet(null, why)) {
            LOG.log(Level.ERROR, "{0} stops: {1}", this, why.getMessage());
        }
        stopping.countDown();
        wake();
    }

    final boolean isStopping() {
        return stopping.getCount() == 0;
    }

    @Override
    public final void await() throws InterruptedException {
        awaitEnd();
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
                awaitEnd();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns a session in which to claim. If there is none at present, pauses and returns null. */
    final @Nullable Session session() throws InterruptedException {
        if (isRefused) { // the next results would probably be refused too
            stopping.await(PAUSE_MILLIS.longest(), TimeUnit.MILLISECONDS);
            isRefused = false;
            return null;
        }
        try {
            Session session = ClaimOperations.open(client);
            if (session.version() >= ClaimRequest.SINCE) {
                return session;
            }
            pause("waits for an upgrade: " + ClaimOperations.NEEDS_UPGRADE);
        } catch (GridException e) {
            onClaimFailed(e);
        }
        return null;
    }

    /** Prepares a request for {@code count} entries and {@code ahead} further ones. It waits unless {@code count} is 0. */
    final ClaimCall<T> newClaim(Session session, int count, int ahead) {
        if (!obstacle.isEmpty() && session.isConnected()) {
            onReachable();
        }
        return new ClaimCall<>(session, space.guards(), query, retry, count == 0 ? 0 : Long.MAX_VALUE, count, ahead);
    }

    private synchronized void onReachable() {
        if (!obstacle.isEmpty()) {
            LOG.log(Level.WARNING, "{0} continues", this);
        }
        obstacle = "";
        pauseMillis = 0;
    }

    /** Pauses before the next claim, or stops the consumer if none can succeed. */
    final void onClaimFailed(Throwable problem) throws InterruptedException {
        RuntimeException why = TypedExceptionTranslator.translate(problem);
        PolicyDenied denial = RequestRefused.denialOf(problem);
        if (client.isClosed() || denial != null) {
            stop(denial);
        } else if (why instanceof RequestDenied) { // a limit of the space
            warn("cannot claim an entry, and tries again: " + why.getMessage());
            stopping.await(PAUSE_MILLIS.longest(), TimeUnit.MILLISECONDS);
        } else if (pause("waits for the space " + client.address().name() + ", which is unreachable") > outageNanos) {
            stop(new GridUnavailable(
                    "the space has been unreachable for longer than " + Timeout.SPACE_OUTAGE.property() + " allows: "
                            + why.getMessage(),
                    why));
        } else if (!isStopping()) {
            client = space.findAgain(client);
        }
    }

    /** Reports an obstacle once, and waits. Returns for how many nanoseconds the obstacle has lasted. */
    private long pause(String cause) throws InterruptedException {
        long millis;
        long lastedNanos;
        synchronized (this) {
            if (!cause.equals(obstacle)) {
                obstacle = cause;
                obstacleSinceNanos = System.nanoTime();
                LOG.log(Level.WARNING, "{0} {1}", this, cause);
            }
            pauseMillis = PAUSE_MILLIS.after(pauseMillis);
            millis = pauseMillis;
            lastedNanos = System.nanoTime() - obstacleSinceNanos;
        }
        stopping.await(millis, TimeUnit.MILLISECONDS);
        return lastedNanos;
    }

    /** Returns null if the entry is ready for its handler. Otherwise ends the claim, and returns the future of that request. */
    final @Nullable CompletableFuture<Void> endIfUnusable(SessionClaim<T> claim) {
        if (isStopping()) {
            return claim.abort();
        }
        String unusable = claim.unpack(unpacker);
        if (unusable != null) {
            return fail(claim, unusable, null);
        }
        return claim.hasFaultAt(TestHooks.Point.BEFORE_HANDLER) ? claim.abort() : null;
    }

    /** Commits a handler's results, or fails the attempt if they cannot be written. */
    @SuppressWarnings("checkstyle:IllegalCatch") // the program's accessors and serialization methods run
    final CompletableFuture<Void> commit(SessionClaim<T> claim, @Nullable Collection<?> results, boolean awaited) {
        if (results == null) {
            return fail(claim, "the handler returned null; return List.of() to write nothing", null);
        }
        CommitCall commit;
        try {
            commit = options.commitOf(results);
        } catch (EntryUnusable e) {
            return fail(claim, String.valueOf(e.getMessage()), null);
        } catch (GridUnavailable e) {
            return postpone(claim, String.valueOf(e.getMessage()));
        } catch (RuntimeException | Error e) {
            return fail(claim, "cannot write the handler's results: " + e, null);
        }
        if (claim.hasFaultAt(TestHooks.Point.BEFORE_COMMIT)) {
            return claim.abort();
        }
        CompletableFuture<Void> sent = claim.send(commit, awaited);
        sent.whenComplete((done, problem) -> {
            if (problem != null) {
                onCommitFailed(claim, problem);
            }
        });
        return sent;
    }

    private void onCommitFailed(SessionClaim<T> claim, Throwable problem) {
        RuntimeException why = TypedExceptionTranslator.translate(problem);
        if (why instanceof RequestDenied) { // a limit of the space, which is not this entry's fault
            isRefused = true;
            postpone(claim, "cannot write the handler's results: " + why.getMessage());
            return;
        } else if (why instanceof PolicyDenied || why instanceof LeaseExpired) { // no other entry would fare better
            stop(
                    why instanceof GridException denied
                            ? denied
                            : new TransactionEnded(String.valueOf(why.getMessage()), why));
        } else if (!client.isClosed()) {
            warn("has lost its claim of " + claim + ", which may be handled again: " + why.getMessage());
        }
        claim.abort();
    }

    /** Fails an attempt. {@code thrown} is the handler's exception, if there is one. */
    final CompletableFuture<Void> fail(SessionClaim<T> claim, String reason, @Nullable Throwable thrown) {
        String next = claim.isLast() ? "It is now dead; see `gridspace dead`" : "It will be retried";
        warn("has failed attempt " + claim.attempt() + " of " + claim + ": " + SessionClaim.cleaned(reason) + ". "
                + next);
        if (thrown != null) {
            LOG.log(Level.DEBUG, "The handler has thrown this exception", thrown);
        }
        return claim.fail(reason);
    }

    /** Delays an entry without counting an attempt. */
    final CompletableFuture<Void> postpone(SessionClaim<T> claim, String reason) {
        warn("postpones " + claim + ": " + SessionClaim.cleaned(reason));
        return claim.send(ClaimRequest.Release.Kind.POSTPONED, POSTPONE_MILLIS, reason);
    }

    /** Logs a warning, unless there have been many recently. */
    private void warn(String what) {
        if (warnings.tryTake(WARNING_COST, System.nanoTime())) {
            int omitted = omittedWarnings.getAndSet(0);
            LOG.log(
                    Level.WARNING,
                    "{0} {1}{2}",
                    this,
                    what,
                    omitted == 0 ? "" : " (" + omitted + " earlier warnings were omitted)");
        } else if (omittedWarnings.incrementAndGet() == 1 && !hasAnnouncedLimit.getAndSet(true)) {
            LOG.log(
                    Level.WARNING,
                    "{0} omits warnings while there are many; `gridspace dead` lists all dead entries",
                    this);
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
