package org.gridspace.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.rmi.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.gridspace.client.ClaimAdmission.Pace;
import org.gridspace.client.consumer.ClaimWindow;
import org.gridspace.client.consumer.SoloGate;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.session.Session;
import org.gridspace.common.TokenBucket;
import org.jspecify.annotations.Nullable;

/**
 * Runs a handler on threads of this program. Each thread sends its commit and its next claim in one round trip. While entries are
 * claimed ahead, the threads take them from a {@link ClaimBuffer} instead, and do not wait for their commits. Thread-safe.
 */
final class ThreadConsumer<T> extends ConsumerCore<T> {
    private static final int YIELDS_PER_SECOND = 4;

    /** The times for which a thread with refused results pauses, or waits for an entry, before it tries them again. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final long RETRY_WAIT_MILLIS = 100;

    private final EntryHandler<? super T> handler;
    private final Map<Thread, Slot> slots = new ConcurrentHashMap<>();
    private final ClaimBuffer<T> buffer = new ClaimBuffer<>(this);
    private final TokenBucket yields = new TokenBucket(YIELDS_PER_SECOND, clock.getAsLong());

    private ThreadConsumer(TypedSpace space, Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler) {
        super(space, query, options, ClaimWindow.Route.THREADS);
        this.handler = Objects.requireNonNull(handler, "handler must not be null");
    }

    static <T> EntryConsumer start(
            TypedSpace space, Query<T> query, ConsumeOptions options, EntryHandler<? super T> handler) {
        return new ThreadConsumer<>(space, query, options, handler).start(options.threads());
    }

    @Override
    void run() throws InterruptedException {
        Slot slot = slots.computeIfAbsent(Thread.currentThread(), Slot::new);
        while (!isStopping()) {
            slot.claimAndHandle();
        }
        slot.settleDownTo(0);
    }

    @Override
    void cleanUp() {
        buffer.returnAll();
        Slot slot = slots.get(Thread.currentThread());
        if (slot != null) {
            slot.cleanUp();
        }
    }

    @Override
    void wake() {
        if (isStopping()) {
            buffer.returnAll();
        }
        slots.values().forEach(Slot::wake);
    }

    @Override
    int slots() {
        return options.threads();
    }

    /** The space serves waiting requests in order, so a consumer with many idle threads would win all attempts of an entry. */
    @Override
    void yieldToOthers() {
        if (yields.tryTake(1, clock.getAsLong())) {
            slots.values().forEach(Slot::withdrawRequest);
        }
    }

    @Override
    int openClaims() {
        return buffer.size()
                + slots.values().stream().mapToInt(Slot::openClaims).sum();
    }

    /** An exit counts only against an entry whose handler has caused it. */
    @Override
    void onExitCalled(Thread thread) {
        Slot slot = slots.remove(thread);
        SessionClaim<T> claim = slot == null ? null : slot.inHandler();
        if (claim != null) {
            log.tell("has failed attempt " + claim.attempt() + " of " + claim + ": the handler called System.exit");
            claim.fail("the handler called System.exit");
        }
    }

    /** The state of one thread. Other threads only wake it, and count its claims. */
    private final class Slot {
        private final Thread thread;
        private final SoloGate.Member gate = admission.newGateMember();
        private volatile @Nullable PendingMatch<List<SessionClaim<T>>> request;
        private volatile @Nullable SessionClaim<T> claim; // until its settlement has ended
        private final Queue<Settlement<T>> refused = new ConcurrentLinkedQueue<>();
        private @Nullable Settlement<T> settlement;

        /** The number of commits for which the thread has not waited. Each reply adds a permit. */
        private volatile int unawaited;

        private final Semaphore replies = new Semaphore(0);

        @GuardedBy("this")
        private @Nullable SessionClaim<T> inHandler;

        Slot(Thread thread) {
            this.thread = thread;
        }

        void claimAndHandle() throws InterruptedException {
            Pace pace = admission.pace(gate);
            if (pace != Pace.FULL || !refused.isEmpty()) {
                settleDownTo(pace == Pace.FULL ? Settlement.MAX_REFUSED - 1 : 0);
            }
            Session session = pace == Pace.NONE ? null : source.session();
            if (session == null) {
                standBy(pace);
                return;
            }
            if (pace == Pace.FULL && refused.isEmpty() && buffer.refill(session)) {
                awaitSettlement();
                claim = buffer.take();
                handleIfClaimed(pace, true);
            } else {
                buffer.awaitReturns();
                claimOne(session, pace);
                handleIfClaimed(pace, false);
            }
        }

        private void claimOne(Session session, Pace pace) throws InterruptedException {
            long timeoutMillis = pace == Pace.SOLO
                    ? ClaimAdmission.SOLO_WAIT_MILLIS
                    : refused.isEmpty() ? Long.MAX_VALUE : RETRY_WAIT_MILLIS;
            ClaimCall<T> call = source.newClaim(session, timeoutMillis, 1, 0);
            PendingMatch<List<SessionClaim<T>>> next = (unawaited == 0 ? call.awaited() : call).start();
            request = next;
            awaitSettlement();
            awaitCommits();
            if (isStopping() || gate.isBarred() || timeoutMillis == Long.MAX_VALUE && !refused.isEmpty()) {
                next.withdraw();
            }
            try {
                Optional<List<SessionClaim<T>>> claimed = BlockingCalls.await(next.future());
                claim = claimed.isPresent() ? claimed.get().get(0) : null;
                request = null;
            } catch (RemoteException e) {
                request = null;
                source.onClaimFailed(Objects.requireNonNullElse(e.getCause(), e));
            }
        }

        private void standBy(Pace pace) throws InterruptedException {
            settleDownTo(0);
            gate.leave();
            if (pace == Pace.NONE) {
                pause(TICK_NANOS);
            } else {
                gate.endTurn(); // the space is away
            }
        }

        private void handleIfClaimed(Pace pace, boolean isAhead) throws InterruptedException {
            SessionClaim<T> claimed = claim;
            if (claimed == null) {
                gate.endTurn();
                return;
            }
            Verdict verdict = admission.admit(claimed, gate, pace);
            var ending = new Settlement<>(
                    ThreadConsumer.this, claimed, verdict == null ? handle(claimed) : verdict, !isAhead);
            // Any other claim must have ended before the next handler starts, or it would lose an attempt if that one
            // crashed.
            CompletableFuture<Void> committed = isAhead ? ending.committed() : null;
            if (committed == null) {
                settlement = ending;
                return;
            }
            committed.whenComplete((done, problem) -> {
                try {
                    if (problem != null) {
                        refused.add(ending);
                    }
                } finally {
                    replies.release();
                }
            });
            unawaited = unawaited + 1 - replies.drainPermits();
            claim = null;
            reportSlotsIfDue(claimed);
        }

        @SuppressWarnings("checkstyle:IllegalCatch") // whatever a handler throws is a verdict
        private Verdict handle(SessionClaim<T> claimed) {
            try {
                setInHandler(claimed);
                return isLost(claimed)
                        ? new Verdict.Returned()
                        : Verdict.ofReturned(claimed.running().call(() -> handler.handle(claimed.entry())));
            } catch (Throwable thrown) {
                return Verdict.ofThrown(thrown, ThreadConsumer.class);
            } finally {
                setInHandler(null);
                Thread.interrupted(); // an interrupt concerns only the attempt
            }
        }

        synchronized @Nullable SessionClaim<T> inHandler() {
            return inHandler;
        }

        private synchronized void setInHandler(@Nullable SessionClaim<T> claimed) {
            inHandler = claimed;
        }

        /** Waits for the reply about the previous claim. Results that are refused must not hold up the next entry. */
        private void awaitSettlement() {
            if (settlement != null) {
                settlement.awaitReply();
                if (!settlement.advance()) {
                    refused.add(settlement);
                }
                settlement = null;
                claim = null;
            }
        }

        private void awaitCommits() {
            if (unawaited > 0) {
                replies.acquireUninterruptibly(unawaited);
                unawaited = 0;
            }
        }

        int openClaims() {
            return (claim == null ? 0 : 1) + refused.size() + Math.max(0, unawaited - replies.availablePermits());
        }

        /** Returns the entries that were claimed ahead, and waits until at most the given number of claims is open. */
        void settleDownTo(int limit) {
            buffer.returnAll();
            awaitSettlement();
            awaitCommits();
            buffer.awaitReturns();
            refused.removeIf(Settlement::advance);
            while (refused.size() > limit) {
                LockSupport.parkNanos(RETRY_NANOS);
                refused.removeIf(Settlement::advance);
            }
        }

        void cleanUp() {
            PendingMatch<List<SessionClaim<T>>> pending = request;
            if (pending != null) {
                SessionClaim.abortAll(pending.withdraw());
                request = null;
            }
            SessionClaim<T> open = claim;
            if (open != null) {
                open.abort();
            }
            claim = null;
            settlement = null;
            refused.removeIf(Settlement::abortIfRefused);
            gate.endTurn();
            gate.leave();
        }

        void withdrawRequest() {
            PendingMatch<?> pending = request;
            if (pending != null) {
                pending.withdraw();
            }
        }

        void wake() {
            if (isStopping() || gate.isBarred()) {
                withdrawRequest();
            }
            synchronized (this) {
                if (inHandler != null && isLost(inHandler)) {
                    inHandler = null;
                    thread.interrupt();
                }
            }
        }
    }
}
