package org.gridspace.client;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.HandlerRunner.Verdict;
import org.gridspace.client.session.Session;
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/**
 * Passes claimed entries to a {@link HandlerRunner}, and commits their results. One thread does all of this, and sends the commits
 * that are ready and the next claim in one write.
 *
 * <p>Claimed entries that wait for a slot defeat priorities, and are kept from other consumers. So the consumer claims one entry
 * for each slot, and as many more as it has recently finished in {@value #AHEAD_MILLIS} ms, which covers their way to the workers and
 * back.
 */
final class PipelinedConsumer<T> extends ConsumerCore<T> {
    private static final long AHEAD_MILLIS = 50;
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int IDLE_TICKS = 10;

    private final HandlerRunner<T> runner;

    /** With a single attempt, a crash of this program would kill entries whose handler has never run. */
    private final boolean claimsAhead;

    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();

    // The remaining fields are confined to the consumer's thread.
    private final List<CompletableFuture<Void>> ending = new ArrayList<>();
    private final Set<SessionClaim<T>> running = new HashSet<>();
    private final Queue<SessionClaim<T>> claimed = new ArrayDeque<>();
    private @Nullable PendingMatch<List<SessionClaim<T>>> request;
    private @Nullable Throwable claimFailure;
    private int idleTicks; // for which no entry is claimed ahead, because the last request has found none

    private int ahead = 1;
    private int finished; // since the last tick
    private long tickedAtNanos = System.nanoTime();

    PipelinedConsumer(TypedSpace space, Query<T> query, Retry retry, ResultOptions results, HandlerRunner<T> runner) {
        super(space, query, retry, results);
        this.runner = runner;
        this.claimsAhead = retry.policy().attempts() > 1;
    }

    @Override
    void run() throws InterruptedException {
        var self = new WeakReference<>(this); // the job, which keeps the callback, may outlive this consumer
        runner.closed().thenAccept(why -> Optional.ofNullable(self.get()).ifPresent(it -> it.stop(why.orElse(null))));
        try {
            runUntilStopped();
        } finally { // nothing is left unless the loop has failed, but the session outlives this consumer
            if (request != null) {
                request.withdraw().thenAccept(found -> found.ifPresent(claims -> claims.forEach(SessionClaim::abort)));
            }
            running.forEach(SessionClaim::abort);
            claimed.forEach(SessionClaim::abort);
        }
    }

    private void runUntilStopped() throws InterruptedException {
        List<Runnable> due = new ArrayList<>();
        while (!isStopping() || !running.isEmpty() || request != null) {
            Session session = isStopping() ? null : session();
            events.drainTo(due);
            if (session == null) {
                due.forEach(Runnable::run);
            } else {
                session.batch(() -> {
                    due.forEach(Runnable::run);
                    claimIfNeeded(session);
                });
            }
            due.clear();
            startClaimed();
            tickIfDue();
            if (claimFailure != null) {
                onClaimFailed(claimFailure);
                claimFailure = null;
            } else if (!running.isEmpty() || request != null) {
                awaitEvent(due);
            }
        }
        ending.forEach(end -> end.exceptionally(reported -> null).join());
    }

    private void awaitEvent(List<Runnable> due) throws InterruptedException {
        if (request != null && isStopping()) {
            request.withdraw();
        }
        Runnable event = events.poll(!running.isEmpty() ? TICK_NANOS : Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        if (event != null) {
            due.add(event);
        }
    }

    @Override
    void wake() {
        events.add(() -> {});
    }

    /** Returns the number of entries that share a message. Each slot has two such batches, so that it need not wait. */
    private int batchSize() {
        return Math.max(1, ahead / (2 * runner.slots()));
    }

    private void claimIfNeeded(Session session) {
        int missing = runner.slots() - running.size() - claimed.size();
        int free = Math.min(RequestLimits.CLAIMED_ENTRIES, Math.max(0, missing));
        int further = claimsAhead ? ahead + Math.min(0, missing) : 0;
        if (request == null && claimFailure == null && (free > 0 || further >= batchSize() && idleTicks == 0)) {
            request = newClaim(session, free, further).start();
            request.future().whenComplete((found, problem) -> events.add(() -> onClaimed(found, problem)));
        }
    }

    private void onClaimed(Optional<List<SessionClaim<T>>> found, @Nullable Throwable problem) {
        request = null;
        claimFailure = problem;
        if (problem == null) {
            idleTicks = found.isEmpty() ? IDLE_TICKS : 0;
            found.ifPresent(claimed::addAll);
        }
    }

    private void startClaimed() {
        int batchSize = batchSize();
        for (int count = 1; !claimed.isEmpty(); count++) {
            SessionClaim<T> claim = claimed.remove();
            CompletableFuture<Void> ended = endIfUnusable(claim);
            if (ended == null) {
                running.add(claim);
                boolean isRetry = claim.attempt() > 1;
                runner.start(claim.entry(), isRetry, claim.isLast(), batchSize > 1 && !isRetry, new Attempt(claim));
            } else {
                ending.add(ended);
            }
            if (count % batchSize == 0 || claimed.isEmpty()) {
                runner.flush();
            }
        }
    }

    private void onVerdict(SessionClaim<T> claim, Verdict verdict) {
        running.remove(claim);
        idleTicks = 0;
        if (verdict instanceof HandlerRunner.Handled handled) {
            finished++;
            ending.add(commit(claim, handled.results(), false));
        } else if (verdict instanceof HandlerRunner.Failed failed) {
            finished++;
            ending.add(fail(claim, failed.reason(), failed.thrown()));
        } else if (verdict instanceof HandlerRunner.Postponed postponed) {
            ending.add(postpone(claim, postponed.reason()));
        } else {
            ending.add(claim.abort());
        }
    }

    private void tickIfDue() {
        long elapsedNanos = System.nanoTime() - tickedAtNanos;
        if (elapsedNanos < TICK_NANOS) {
            return;
        }
        long recent = finished * TimeUnit.MILLISECONDS.toNanos(AHEAD_MILLIS) / elapsedNanos;
        ahead = (int) Math.max(1, Math.min(RequestLimits.CLAIMED_ENTRIES, recent));
        finished = 0;
        idleTicks = Math.max(0, idleTicks - 1);
        tickedAtNanos += elapsedNanos;
        ending.removeIf(CompletableFuture::isDone);
        if (!running.isEmpty()) {
            runner.tick(isStopping());
        }
    }

    private final class Attempt implements HandlerRunner.Receiver {
        private final SessionClaim<T> claim;

        Attempt(SessionClaim<T> claim) {
            this.claim = claim;
        }

        @Override
        public void accept(Verdict verdict) {
            events.add(() -> onVerdict(claim, verdict));
        }

        @Override
        public boolean isLost() {
            return claim.isLost();
        }
    }
}
