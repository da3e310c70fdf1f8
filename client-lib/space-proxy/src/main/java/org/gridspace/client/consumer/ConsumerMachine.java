package org.gridspace.client.consumer;

import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.gridspace.client.consumer.ConsumerEffects.Send;
import org.gridspace.client.consumer.OpenClaim.Phase;
import org.gridspace.common.TokenBucket;
import org.gridspace.insight.Answer;
import org.gridspace.vocabulary.RequestLimits;
import org.jspecify.annotations.Nullable;

/**
 * Makes the decisions of a consumer, whose states are drawn in the package's documentation. It has no thread, clock or connection.
 * The thread that has an event applies it, and each {@link Lane} performs the actions that {@link #next} returns.
 *
 * <p>Thread-safe: the monitor guards all state, and no action runs inside it. A lack of memory leaves each claim where a tick or
 * {@link #onLaneFailed} finds it, except that a runner which delivers a verdict outside the lanes must then deliver it again.
 */
@SuppressWarnings("JdkObsolete") // a linked list stays intact if it cannot grow
public final class ConsumerMachine {
    /** The number of refused commits that a consumer keeps for each slot before it stops claiming. */
    public static final int MAX_REFUSED = 4;

    private static final int YIELDS_PER_SECOND = 4;

    private enum State {
        CLAIMING,
        FULL,
        ASIDE,
        BARRED,
        ALONE,
        DRAINING,
        ENDED
    }

    private final ConsumerEffects effects;
    private final HandlerRunner<?> runner;
    private final ClaimWindow window;
    private final ClaimAdmission admission;
    private final SoloGate.Member gate;
    private final boolean isOnThreads;
    private final long timeoutMillis;
    private final Lanes lanes;
    private final ClaimTable claims;
    private final TokenBucket yields;
    private final Queue<OpenClaim> ahead = new LinkedList<>(); // the entries of refills, for any thread
    private State state = State.CLAIMING;
    private @Nullable OpenRequest refill; // claims only ahead, and never waits in the space
    private @Nullable Lane asking;
    private long askedNanos;
    private int claimsWhenAsked;
    private int requests;
    private int unreportedType; // of entries that were claimed ahead since the last report of the slots
    private volatile boolean isStopping;
    private boolean hasToldAside;
    private boolean isTicking;
    private long now;
    private long tickedNanos;
    private long reportedNanos;

    /**
     * The parts that a machine works with.
     *
     * @param gate the gate that all consumers of the process share
     * @param isSelective whether the query has conditions
     * @param timeoutMillis the time limit of a handler on a lane's thread, or 0
     */
    public record Parts(
            ConsumerEffects effects,
            HandlerRunner<?> runner,
            ClaimWindow window,
            SoloGate gate,
            boolean isSelective,
            long timeoutMillis) {}

    public ConsumerMachine(Parts parts, Lane timer, List<? extends Lane> working, long nowNanos) {
        this.effects = parts.effects();
        this.runner = parts.runner();
        this.window = parts.window();
        this.gate = parts.gate().new Member(timer::wake);
        this.admission = new ClaimAdmission(new StepAsideRule(parts.isSelective()), gate);
        this.isOnThreads = window.isOnThreads();
        this.timeoutMillis = parts.timeoutMillis();
        this.lanes = new Lanes(timer, working);
        this.claims = new ClaimTable(lanes, isOnThreads);
        this.yields = new TokenBucket(YIELDS_PER_SECOND, nowNanos);
        this.tickedNanos = nowNanos;
        this.reportedNanos = nowNanos;
    }

    /** Returns the lane's next action. If that is null, the lane waits until it is woken, or for {@link #idleNanos}. */
    public synchronized @Nullable Runnable next(Lane lane, long nowNanos) {
        now = nowNanos;
        lane.isIdle = false;
        lane.sharedAction = null;
        collect(refill);
        collect(lane.request);
        if (lane.awaited != null) {
            onReplied(lane.awaited);
        }
        update();
        Runnable action = lanes.takeDue(lane);
        if (action == null && state != State.ENDED) {
            action = lane == lanes.timer ? tickIfDue() : work(lane);
            action = action == null ? lanes.takeDue(lane) : action;
        }
        lane.isIdle = action == null;
        return action;
    }

    /**
     * Returns the time for which a lane without an action may wait. That is 0 once the lane has ended. The caller must have held the
     * monitor since {@link #next}.
     */
    public synchronized long idleNanos(Lane lane) {
        if (state == State.ENDED) {
            return 0;
        }
        return lane == lanes.timer && isTicking ? ConsumerTimes.TICK_NANOS : Long.MAX_VALUE;
    }

    /** Returns the number of claims that have not ended, except those that are on their way back. */
    public synchronized int openClaims() {
        return claims.open.size() - claims.returning;
    }

    /** Returns whether the consumer has stepped aside. Takes no lock. */
    public boolean isAside() {
        return admission.rule.isAside();
    }

    /** Returns whether the consumer has been told to stop. Takes no lock. */
    public boolean isStopping() {
        return isStopping;
    }

    /** Recounts the claims and requests, and throws {@link IllegalStateException} if a counter is wrong. */
    public synchronized void checkInvariants() {
        claims.checkInvariants();
        long ofLanes =
                lanes.working.stream().filter(lane -> lane.request != null).count();
        ClaimTable.checkCount("requests", requests, ofLanes + (refill == null ? 0 : 1));
    }

    // Events

    /** Makes the idle lanes look at the replies to the requests for claims. */
    public synchronized void wakeAll() {
        lanes.wakeAll();
    }

    /** Records that an entry which was to start cannot be unpacked. */
    public synchronized void onUnusable(OpenClaim claim, Verdict failure) {
        if (claim.phase == Phase.RUNNING) {
            claim.unusable = failure;
            admission.failedType = claim.facts.typeId();
            claims.move(claim, Phase.WAITING);
            claim.lane().claimed.add(claim);
        }
    }

    /** Records the outcome of a handler, which is discarded if its claim has been given up. */
    public synchronized void onVerdict(OpenClaim claim, Verdict verdict) {
        if (claim.phase == Phase.RUNNING) {
            claims.settle(claim, verdict);
        }
    }

    /** Counts a failed attempt. Returns the action that lets other consumers get the entry, which must precede its release. */
    public synchronized Runnable onFailure(OpenClaim claim, long nowNanos) {
        now = nowNanos;
        admission.onFailure(claim, now);
        List<OpenRequest> withdrawn = yieldToOthers();
        return () -> withdrawn.forEach(OpenRequest::withdraw);
    }

    /**
     * Records that a request to end a claim has been sent.
     *
     * @param hasLeft whether it is a commit that no later request can overtake
     */
    public synchronized void onSent(OpenClaim claim, CompletableFuture<?> reply, long resultBytes, boolean hasLeft) {
        claim.reply = reply;
        if (claim.isCommit()) {
            admission.rule.onCommit();
        }
        if (claim.isCommit() && !hasLeft && claim.phase == Phase.SETTLING) {
            claim.lane().delayed = claim;
        }
        if (claim.isFinished) {
            claim.isFinished = false;
            window.onFinished(runner.slots(), resultBytes, reply);
        }
        if (claim.isAhead && hasLeft && claim.lane().awaited == claim) {
            claim.lane().awaited = null;
        }
    }

    /** Takes the next step if the request to end a claim has been answered. */
    public synchronized void onReplied(OpenClaim claim) {
        boolean isCommitted = claim.isCommit() && claim.reply != null && !claim.reply.isCompletedExceptionally();
        boolean mayHoldUp =
                state != State.CLAIMING || claims.refused > 0 || claims.settling > RequestLimits.CLAIMED_ENTRIES;
        if (claims.advance(claim, now)) {
            admission.onEnded(claim, isCommitted);
            if (mayHoldUp || claim.isReturned && claims.returning == 0) {
                lanes.wakeAll();
            }
        }
    }

    /** Records what the space knows of the other consumers. */
    public synchronized void onReport(Answer.Consumption report, long nowNanos) {
        asking = null;
        admission.onReport(report, Math.max(claimsWhenAsked, claims.open.size()), askedNanos, nowNanos);
        lanes.wakeAll();
    }

    /** Makes the consumer finish its running handlers, return its other entries, and end. */
    public synchronized void onStop() {
        isStopping = true;
        lanes.timer.wakeIfIdle();
    }

    /** Gives up the running handlers and the refused results, whose entries go back without using an attempt. */
    public synchronized void onGraceOver() {
        lanes.post(runner::tick);
        claims.giveBack(claim -> claim.phase == Phase.RUNNING || claim.phase == Phase.REFUSED);
    }

    /** Fails an attempt whose handler has run for too long. Returns false if the attempt has ended meanwhile. */
    public synchronized boolean onTimeout(OpenClaim claim, StackTraceElement[] stack) {
        if (claim.phase != Phase.RUNNING) {
            return false;
        }
        lanes.post(() -> claim.failForTimeout(stack));
        claims.move(claim, Phase.SETTLING);
        claim.lane().awaited = claim;
        return true;
    }

    /** Records that the program has called {@code System.exit} on a lane. That counts only against an entry whose handler did so. */
    public synchronized void onExitCalled(Lane lane) {
        for (OpenClaim claim : claims.open) {
            if (isOnThreads && claim.lane == lane && claim.phase == Phase.RUNNING) {
                claims.move(claim, Phase.SETTLING);
                lanes.post(claim::failForExit);
            }
        }
    }

    /** Records that an action or {@link #next} has thrown. Returns the entries whose state is doubtful, without counting an attempt. */
    public synchronized void onLaneFailed(Lane lane) {
        lane.due.clear();
        lane.awaited = null;
        asking = asking == lane ? null : asking;
        if (lane.sharedAction != null) {
            lanes.post(lane.sharedAction);
        }
        for (OpenRequest request : new OpenRequest[] {lane.request, refill}) {
            if (request != null && request.sender == lane && request.reply() == null) {
                remove(request);
            } else if (request != null && request.sender == lane) {
                lanes.post(request::withdraw);
            }
        }
        claims.giveBack(claim -> claim.phase == Phase.WAITING || claim.lane == lane && claim.reply == null);
        lanes.post(runner::tick);
        lanes.wakeAll();
    }

    /** Records that a lane has failed twice, and has ended without its latest action. The consumer is stopping. */
    public synchronized void onLaneBroken() {
        gate.leave();
        gate.endTurn();
        claims.giveBack(claim -> claim.phase == Phase.SETTLING && claim.reply == null);
        lanes.wakeAll();
    }

    // The state of the consumer

    private void update() {
        State next = decide();
        if (next != state) {
            if (next != State.CLAIMING) {
                lanes.working.forEach(lane -> lanes.withdraw(lane.request));
                returnWaiting(claim -> next != State.ALONE || claim != admission.solo);
            }
            state = next;
            lanes.wakeAll();
            lanes.timer.wakeIfIdle();
        }
        if (state != State.CLAIMING && state != State.ALONE && isQuiet()) {
            gate.leave();
        }
        if (state != State.ALONE && admission.solo == null) {
            gate.endTurn();
        }
        if (hasToldAside != isAside()) {
            boolean isAside = !hasToldAside;
            lanes.post(() -> effects.reportAside(isAside));
            hasToldAside = isAside;
        }
    }

    private State decide() {
        if (isStopping) {
            return isQuiet() ? State.ENDED : State.DRAINING;
        } else if (!admission.rule.mayClaim(now)) {
            return State.ASIDE;
        } else if (!gate.enter(now)) {
            return State.BARRED;
        } else if (gate.hasTurn(now)) {
            return State.ALONE;
        }
        return isFull(0) ? State.FULL : State.CLAIMING;
    }

    private boolean isQuiet() {
        return claims.open.isEmpty() && requests == 0;
    }

    private boolean isFull(int furtherRefusals) {
        return claims.refused + furtherRefusals >= MAX_REFUSED * runner.slots();
    }

    // The work of a lane

    private @Nullable Runnable work(Lane lane) {
        if (lane.unflushed >= batchSize()) {
            return flush(lane);
        }
        OpenClaim next = nextEntry(lane);
        Runnable action = null;
        if (next == null && (isStopping || lane.request != null) || !admission.needsReport(next, now)) {
            action = request(lane);
            action = action == null && next != null && lane.awaited == null ? start(lane, next) : action;
        } else if (asking == null) {
            int typeId = admission.failedType;
            action = () -> effects.askAboutOthers(typeId);
            asking = lane;
            askedNanos = now;
            claimsWhenAsked = claims.open.size();
        }
        if (action != null || lane.unflushed > 0) {
            return action != null ? action : flush(lane);
        }
        CompletableFuture<?> reply = lane.awaited != null
                ? lane.awaited.reply
                : isOnThreads && lane.request != null ? lane.request.reply() : null;
        return reply == null ? null : () -> effects.await(reply);
    }

    private @Nullable OpenClaim nextEntry(Lane lane) {
        Queue<OpenClaim> queue = lane.claimed.isEmpty() && lane.request == null ? ahead : lane.claimed;
        while (!queue.isEmpty() && queue.element().phase != Phase.WAITING) {
            queue.remove();
        }
        return queue.peek();
    }

    /** Returns the number of entries that are requested, or sent to workers, together. Each slot has two such batches. */
    private int batchSize() {
        return Math.max(1, window.size() / (2 * slotsOfLane()));
    }

    private int slotsOfLane() {
        return isOnThreads ? 1 : runner.slots();
    }

    private Runnable flush(Lane lane) {
        lane.unflushed = 0;
        return runner::flush;
    }

    /**
     * No request may overtake the entries that are on their way back, or their order would change. Nor may it overtake a commit,
     * or the consumer would hold an entry that it cannot start.
     */
    private @Nullable Runnable request(Lane lane) {
        if (lane.request != null || refill != null || claims.returning > 0 || lane.delayed != null) {
            return null;
        } else if (state == State.ALONE) {
            return isAlone(0) && requests == 0 && admission.solo == null && nextEntry(lane) == null
                    ? send(lane, 1, 0, ConsumerTimes.SOLO_CLAIM_MILLIS)
                    : null;
        } else if (state != State.CLAIMING
                || isFull(lane.awaited == null ? 0 : 1)
                || claims.settling >= 2 * RequestLimits.CLAIMED_ENTRIES + runner.slots()) {
            return null;
        }
        int missing = slotsOfLane() - lane.running - lane.claimed.size() - ahead.size();
        int free = Math.min(RequestLimits.CLAIMED_ENTRIES, Math.max(0, missing));
        int further = Math.max(0, window.size() + Math.min(0, isOnThreads ? missing - 1 : missing));
        // Only one refill is on its way at a time, so smaller ones would keep a window on threads from growing.
        boolean needsRefill =
                isOnThreads ? 2 * further > window.size() && claims.refused == 0 : further >= batchSize() && free == 0;
        if (needsRefill && window.mayAsk()) {
            return send(lane, 0, further, 0);
        }
        return free > 0 ? send(lane, free, isOnThreads ? 0 : further, Long.MAX_VALUE) : null;
    }

    /** Returns whether the process has no claims but the given number, or has had enough time to end them. */
    private boolean isAlone(int ownClaims) {
        return claims.open.size() == ownClaims && requests == 0 && gate.isAlone() || gate.hasWaitedEnough(now);
    }

    private Send send(Lane lane, int count, int further, long timeoutMillis) {
        OpenRequest request = effects.newRequest();
        Send action = () -> request.send(count, further, timeoutMillis, isOnThreads && count > 0);
        request.sender = lane;
        request.count = count;
        request.isSolo = state == State.ALONE;
        if (count == 0) {
            refill = request;
        } else {
            lane.request = request;
        }
        requests++;
        return action;
    }

    private @Nullable Runnable start(Lane lane, OpenClaim claim) {
        if (!claim.isSafe()) { // its handler would probably run twice
            if (claim.isAhead || claim.hasLostSession()) {
                returnWaiting(each -> each.isAhead || each.hasLostSession());
            }
            return null;
        }
        claim.lane = lane;
        boolean hasWorker = !claim.facts.isSuspect() || runner.hasWorker();
        Verdict refusal =
                admission.admit(claim, claims.open.size() == 1, claims.refused >= runner.slots(), hasWorker, now);
        if (refusal != null) {
            if (claim.unusable != null && refusal instanceof Verdict.Postponed) {
                yieldToOthers().forEach(request -> lanes.post(request::withdraw));
            }
            claims.settle(claim, refusal);
            nextEntry(lane);
            update();
            return lanes.takeDue(lane);
        }
        boolean isAlone = claim == admission.solo;
        if (isAlone && !claim.isClaimedAlone && !isAlone(1)) {
            update();
            return null;
        } else if (isAlone) {
            admission.onSoloStart(claim, now);
        }
        boolean mayBatch =
                !isOnThreads && batchSize() > 1 && claim.facts.attempt().number() == 1;
        Runnable action = () -> claim.start(mayBatch, isAlone);
        claim.startedNanos = now;
        claims.move(claim, Phase.RUNNING);
        nextEntry(lane);
        if (isAlone || claim.isClaimedAlone || isAside()) {
            update(); // the end of a turn, or a probe, concerns the other lanes
        }
        lane.unflushed += mayBatch ? 1 : 0;
        return action;
    }

    // Requests for claims

    private void collect(@Nullable OpenRequest request) {
        CompletableFuture<?> reply = request == null ? null : request.reply();
        if (request == null || reply == null || !reply.isDone()) {
            return;
        }
        Lane lane = Objects.requireNonNull(request.sender);
        Throwable problem = ClaimTable.problemOf(reply);
        List<? extends OpenClaim> found = problem == null ? request.claims() : List.of();
        int largestBytes = 0;
        for (; request.collected < found.size(); request.collected++) {
            add(found.get(request.collected), request, request == refill && isOnThreads ? ahead : lane.claimed);
            largestBytes =
                    Math.max(largestBytes, found.get(request.collected).facts.bytes());
        }
        if (problem != null && request != refill) { // a lane's own request meets the same failure
            lane.due.add(() -> effects.onClaimFailed(problem));
        }
        if (!found.isEmpty()) {
            window.onClaimed(largestBytes);
        } else if (request.isSolo) {
            gate.endTurn();
        } else if (request == refill) {
            window.onEmpty();
        }
        remove(request);
        lane.wakeIfIdle();
    }

    private void add(OpenClaim claim, OpenRequest request, Queue<OpenClaim> queue) {
        claim.lane = request.sender;
        claim.isAhead = request.collected >= request.count;
        claim.isClaimedAlone = request.isSolo && state == State.ALONE;
        claim.sinceNanos = now;
        claim.triedNanos = now;
        unreportedType = claim.isAhead || !isOnThreads ? claim.facts.typeId() : unreportedType;
        claims.open.add(claim);
        if (request.isUnwanted || state != State.CLAIMING && !claim.isClaimedAlone) {
            claims.giveBack(claim);
        } else {
            queue.add(claim);
        }
        if (!isTicking) {
            lanes.timer.wakeIfIdle();
        }
    }

    private void remove(OpenRequest request) {
        requests--;
        if (request == refill) {
            refill = null;
            lanes.wakeAll();
        } else {
            Objects.requireNonNull(request.sender).request = null;
        }
    }

    /** The space serves waiting requests in order, so a consumer with many idle threads would win all attempts of an entry. */
    private List<OpenRequest> yieldToOthers() {
        List<OpenRequest> waiting = new ArrayList<>();
        if (isOnThreads && yields.tryTake(1, now)) {
            lanes.working.stream()
                    .map(lane -> lane.request)
                    .filter(Objects::nonNull)
                    .forEach(waiting::add);
        }
        return waiting;
    }

    /** Returns the chosen entries that have not started, and those of a refill that is on its way. */
    private void returnWaiting(Predicate<OpenClaim> isChosen) {
        if (refill != null) {
            refill.isUnwanted = true;
        }
        if (claims.giveBack(claim -> claim.phase == Phase.WAITING && isChosen.test(claim))) {
            window.onReturned();
        }
        ahead.clear();
    }

    // Time

    private boolean needsTicks() {
        return !claims.open.isEmpty() || state != State.CLAIMING;
    }

    private @Nullable Runnable tickIfDue() {
        if (!isTicking) {
            isTicking = needsTicks();
            tickedNanos = now;
        }
        if (now - tickedNanos < ConsumerTimes.TICK_NANOS) {
            return null;
        }
        tickedNanos = now;
        lanes.working.forEach(lane -> collect(lane.request));
        List.copyOf(claims.open).forEach(this::onReplied); // in case an event was lost for lack of memory
        claims.retryRefused(isStopping ? ConsumerTimes.LAST_REFUSAL_NANOS : ConsumerTimes.REFUSAL_NANOS, now);
        List<Runnable> timeouts = timeoutMillis > 0 ? claims.timeouts(timeoutMillis, now) : List.of();
        long patienceNanos = window.patienceNanos();
        boolean recallsAll = claims.hasOverdue(patienceNanos, runner.slots(), now);
        if (recallsAll) {
            window.onReturned();
            returnWaiting(claim -> claim.isAhead);
        }
        claims.recall(isStopping ? 0 : recallsAll ? patienceNanos : ConsumerTimes.NO_WORKER_NANOS, now);
        if (unreportedType != 0 && now - reportedNanos >= ConsumerTimes.SLOTS_REPORT_NANOS) {
            int typeId = unreportedType;
            lanes.post(() -> effects.reportSlots(typeId));
            reportedNanos = now;
            unreportedType = isOnThreads || claims.open.isEmpty() ? 0 : typeId;
        }
        isTicking = needsTicks();
        lanes.wakeAll();
        return () -> {
            timeouts.forEach(Runnable::run); // first, because the runner then interrupts their handlers
            runner.tick();
        };
    }
}
