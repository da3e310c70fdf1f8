package org.gridspace.client;

import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.ClaimAdmission.Pace;
import org.gridspace.client.consumer.ClaimWindow;
import org.gridspace.client.consumer.HandlerRunner;
import org.gridspace.client.consumer.SoloGate;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.session.Session;
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/**
 * Passes claimed entries to a {@link HandlerRunner}, and commits their results. One thread does all of this, and sends the commits
 * that are ready and the next claim in one write. It claims one entry for each slot, and those of its {@link ClaimWindow}, which wait
 * as tasks.
 */
final class PipelinedConsumer<T> extends ConsumerCore<T> {
    /** The interval in which a consumer whose workers are missing or busy offers its entries to other consumers. */
    private static final long NO_WORKER_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The interval in which a stopping consumer looks for its last replies. */
    private static final long LAST_REPLIES_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final HandlerRunner<T> runner;
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private volatile int openClaims;

    // The remaining fields are confined to the consumer's thread.
    private final SoloGate.Member gate = admission.newGateMember();
    private final Queue<SessionClaim<T>> claimed = new ArrayDeque<>();
    private final Set<Run> running = new LinkedHashSet<>(); // oldest first
    private final List<Settlement<T>> settling = new ArrayList<>();
    private @Nullable PendingMatch<List<SessionClaim<T>>> request;
    private Pace requestPace = Pace.FULL;
    private @Nullable Throwable claimFailure;
    private int delayed; // by how many the settlements that a full space holds up exceed their limit
    private long tickedAtNanos = clock.getAsLong();

    PipelinedConsumer(TypedSpace space, Query<T> query, ConsumeOptions options, HandlerRunner<T> runner) {
        super(space, query, options, ClaimWindow.Route.WORKERS);
        this.runner = runner;
        var self = new WeakReference<>(this); // the job, which keeps the callback, may outlive this consumer
        runner.closed().thenAccept(why -> Optional.ofNullable(self.get()).ifPresent(it -> it.stop(why.orElse(null))));
    }

    @Override
    void run() throws InterruptedException {
        List<Runnable> due = new ArrayList<>();
        while (!isStopping() || isBusy()) {
            Pace pace = isStopping() ? Pace.NONE : admission.pace(gate);
            Session session = pace == Pace.NONE ? null : source.session();
            events.drainTo(due);
            if (session == null) {
                due.forEach(Runnable::run);
            } else {
                session.batch(() -> {
                    due.forEach(Runnable::run);
                    claimIfNeeded(session, pace);
                });
            }
            due.clear();
            startClaimed();
            settle();
            tickIfDue();
            if (request != null && pace != requestPace) {
                request.withdraw();
            } else if (session == null && !isBusy()) {
                gate.leave();
            }
            if (session == null && pace != Pace.NONE) {
                gate.endTurn(); // the space is away
            }
            if (claimFailure != null) {
                source.onClaimFailed(claimFailure);
                claimFailure = null;
            } else if (!isStopping() || isBusy()) {
                Optional.ofNullable(events.poll(waitNanos(), TimeUnit.NANOSECONDS))
                        .ifPresent(due::add);
            }
        }
    }

    private boolean isBusy() {
        return request != null || hasClaims();
    }

    private boolean hasClaims() {
        return !claimed.isEmpty() || !running.isEmpty() || !settling.isEmpty();
    }

    private long waitNanos() {
        if (isStopping() && running.isEmpty()) {
            return LAST_REPLIES_NANOS;
        }
        return request == null || hasClaims() ? TICK_NANOS : Long.MAX_VALUE;
    }

    @Override
    void cleanUp() {
        if (request != null) {
            SessionClaim.abortAll(request.withdraw());
            request = null;
        }
        claimed.forEach(SessionClaim::abort);
        claimed.clear();
        settling.removeIf(Settlement::abortIfRefused);
        running.forEach(Run::abandon);
        if (!running.isEmpty()) {
            running.clear();
            runner.tick();
        }
        gate.endTurn();
        gate.leave();
    }

    @Override
    void wake() {
        events.add(() -> {});
    }

    /** The listener for failures has called it, so another thread commits what is still running. */
    @Override
    void onExitCalled(Thread thread) {
        addThread().start();
    }

    @Override
    int openClaims() {
        return openClaims;
    }

    @Override
    int slots() {
        return runner.slots();
    }

    @Override
    boolean hasWorker() {
        return runner.hasWorker();
    }

    /** Returns the number of entries that share a message. Each slot has two such batches, so that it need not wait. */
    private int batchSize() {
        return Math.max(1, window.size() / (2 * runner.slots()));
    }

    private void claimIfNeeded(Session session, Pace pace) {
        int missing = runner.slots() - running.size() - claimed.size() - delayed;
        int free = Math.min(RequestLimits.CLAIMED_ENTRIES, Math.max(0, missing));
        int further = window.size() + Math.min(0, missing);
        if (request != null || claimFailure != null) {
            return;
        } else if (pace == Pace.SOLO
                && gate.hasTurn()
                && claimed.isEmpty()
                && (!hasClaims() || gate.hasWaitedEnough())) {
            send(source.newClaim(session, ClaimAdmission.SOLO_WAIT_MILLIS, 1, 0), pace);
        } else if (pace == Pace.FULL
                && (free > 0 || further >= batchSize() && window.mayAsk())
                && (claimed.isEmpty() || requestPace == pace)) {
            send(source.newClaim(session, free == 0 ? 0 : Long.MAX_VALUE, free, Math.max(0, further)), pace);
        }
    }

    private void send(ClaimCall<T> call, Pace pace) {
        PendingMatch<List<SessionClaim<T>>> sent = call.start();
        request = sent;
        requestPace = pace;
        sent.future().whenComplete((found, problem) -> events.add(() -> onClaimed(sent, found, problem)));
    }

    private void onClaimed(PendingMatch<?> sent, Optional<List<SessionClaim<T>>> found, @Nullable Throwable problem) {
        if (sent != request) {
            return; // given up for lack of memory
        }
        claimFailure = problem;
        if (problem == null) {
            onAnswered(found);
            found.ifPresent(claimed::addAll);
        }
        request = null;
        if (requestPace == Pace.SOLO && claimed.isEmpty()) {
            gate.endTurn();
        }
    }

    private void startClaimed() throws InterruptedException {
        int batchSize = batchSize();
        long now = claimed.isEmpty() ? 0 : clock.getAsLong();
        for (int count = 1; !claimed.isEmpty(); count++) {
            SessionClaim<T> claim = claimed.element();
            countClaims();
            Verdict verdict = admission.admit(claim, gate, requestPace);
            if (verdict == null) {
                var run = new Run(claim, now);
                running.add(run);
                runner.start(claim.entry(), claim.running(), batchSize > 1 && claim.attempt() == 1, run);
            } else {
                settling.add(new Settlement<>(this, claim, verdict, false));
            }
            claimed.remove();
            if (count % batchSize == 0 || claimed.isEmpty()) {
                runner.flush();
            }
        }
    }

    private void onVerdict(Run run, Verdict verdict) {
        if (!running.contains(run)) {
            return; // given up for lack of memory
        }
        settling.add(new Settlement<>(this, run.claim, verdict, false));
        running.remove(run);
    }

    private void settle() {
        settling.removeIf(Settlement::advance);
        int refused = 0;
        for (Settlement<T> each : settling) {
            refused += each.isRefused() ? 1 : 0;
        }
        delayed = Math.max(
                0,
                Math.max(
                        refused - Settlement.MAX_REFUSED * runner.slots(),
                        settling.size() - 2 * RequestLimits.CLAIMED_ENTRIES));
        countClaims();
    }

    private void countClaims() {
        openClaims = claimed.size() + running.size() + settling.size();
    }

    private void tickIfDue() {
        long elapsedNanos = clock.getAsLong() - tickedAtNanos;
        if (elapsedNanos < TICK_NANOS) {
            return;
        }
        tickedAtNanos += elapsedNanos;
        if (!running.isEmpty()) {
            chooseRecalls(tickedAtNanos);
            runner.tick();
            reportSlotsIfDue(running.iterator().next().claim);
        }
    }

    /**
     * Only the workers know which handlers have started, and they do not start them in order. So all entries are recalled once more of
     * them are overdue than there are slots.
     */
    private void chooseRecalls(long nowNanos) {
        long patienceNanos = window.patienceNanos();
        long overdue = running.stream()
                .filter(run -> nowNanos - run.submittedNanos >= patienceNanos)
                .count();
        boolean recallsAll = overdue > runner.slots();
        if (recallsAll) {
            window.onReturned();
        }
        for (Run run : running) {
            run.isRecalled =
                    isStopping() || nowNanos - run.recalledNanos >= (recallsAll ? patienceNanos : NO_WORKER_NANOS);
            if (run.isRecalled) {
                run.recalledNanos = nowNanos;
            }
        }
    }

    /** One entry that the runner has. */
    private final class Run implements HandlerRunner.Receiver {
        private final SessionClaim<T> claim;
        private final long submittedNanos;
        private long recalledNanos;
        private boolean isRecalled;
        private boolean isAbandoned;

        Run(SessionClaim<T> claim, long nowNanos) {
            this.claim = claim;
            this.submittedNanos = nowNanos;
            this.recalledNanos = nowNanos;
        }

        void abandon() {
            isAbandoned = true;
            claim.abort();
        }

        @Override
        public void accept(Verdict verdict) {
            events.add(() -> onVerdict(this, verdict));
        }

        @Override
        public boolean isLost() {
            return isAbandoned || PipelinedConsumer.this.isLost(claim);
        }

        @Override
        public boolean isRecalled() {
            return isRecalled;
        }
    }
}
