package org.gridspace.client.consumer;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.gridspace.client.consumer.ConsumerEffects.Send;
import org.gridspace.client.consumer.OpenClaim.Phase;
import org.jspecify.annotations.Nullable;

/** Moves the open claims of a consumer through their phases. Guarded by the monitor of the {@link ConsumerMachine}. */
final class ClaimTable {
    final Set<OpenClaim> open = new LinkedHashSet<>(); // oldest first
    int settling;

    /** The number of settling claims that go back unstarted. */
    int returning;

    /** The number of claims whose results the space has refused at least once. */
    int refused;

    private final Lanes lanes;
    private final boolean isOnThreads;

    ClaimTable(Lanes lanes, boolean isOnThreads) {
        this.lanes = lanes;
        this.isOnThreads = isOnThreads;
    }

    void move(OpenClaim claim, Phase phase) {
        count(claim, -1);
        claim.phase = phase;
        claim.reply = null;
        count(claim, 1);
        if (claim.lane().delayed == claim) {
            claim.lane().delayed = null;
            claim.lane().wakeIfIdle();
        }
        if (phase != Phase.SETTLING && claim.lane().awaited == claim) {
            claim.lane().awaited = null;
            claim.lane().wakeIfIdle();
        }
    }

    private void count(OpenClaim claim, int change) {
        if (claim.phase == Phase.RUNNING) {
            claim.lane().running += change;
        } else if (claim.phase == Phase.SETTLING) {
            settling += change;
        }
    }

    /** Makes the claim's lane end it as the verdict says. */
    void settle(OpenClaim claim, Verdict verdict) {
        Lane lane = claim.lane();
        lane.due.add((Send) () -> claim.settle(verdict, isOnThreads && !claim.isAhead));
        beginSettling(claim, verdict);
        lane.awaited = isOnThreads ? claim : null;
        lane.wakeIfIdle();
    }

    /** Returns the chosen entries without counting an attempt. The result tells whether one of them was claimed ahead. */
    boolean giveBack(Predicate<OpenClaim> isChosen) {
        boolean wasAhead = false;
        for (OpenClaim claim : open) {
            if (isChosen.test(claim)) {
                giveBack(claim);
                wasAhead |= claim.isAhead;
            }
        }
        return wasAhead;
    }

    void giveBack(OpenClaim claim) {
        lanes.post((Send) () -> claim.settle(ClaimAdmission.RETURNED, false));
        beginSettling(claim, ClaimAdmission.RETURNED);
    }

    private void beginSettling(OpenClaim claim, Verdict verdict) {
        if (verdict instanceof Verdict.Returned && !claim.isReturned) {
            claim.isReturned = true;
            returning++;
        }
        claim.isFinished = verdict instanceof Verdict.Postponed later ? later.isRequested() : !claim.isReturned;
        move(claim, Phase.SETTLING);
    }

    /** Takes the next step if the request to end a claim has been answered. Returns whether the claim has ended with that. */
    boolean advance(OpenClaim claim, long nowNanos) {
        CompletableFuture<?> reply = claim.reply;
        if (claim.phase != Phase.SETTLING || reply == null || !reply.isDone()) {
            return false;
        }
        Throwable problem = problemOf(reply);
        Verdict invalid = problem == null ? null : claim.verdictOnInvalid(problem);
        if (invalid != null) {
            lanes.post(() -> claim.settle(invalid, false));
            move(claim, Phase.SETTLING);
            return false;
        } else if (problem != null && claim.isRefusal(problem)) {
            if (claim.pauseNanos == 0) {
                lanes.post(claim::onRefused);
                claim.pauseNanos = ConsumerTimes.REFUSAL_PAUSE_NANOS.first();
                claim.sinceNanos = nowNanos;
                claim.triedNanos = nowNanos;
                refused++;
            }
            move(claim, Phase.REFUSED);
            return false;
        } else if (problem != null) {
            tellLane(claim, () -> claim.onProblem(problem));
        } else if (claim.hasListener()) {
            tellLane(claim, claim::callListener);
        }
        move(claim, Phase.ENDED);
        open.remove(claim);
        refused -= claim.pauseNanos > 0 ? 1 : 0;
        returning -= claim.isReturned ? 1 : 0;
        return true;
    }

    /** A thread that waits for its next entry must stop doing so. */
    private void tellLane(OpenClaim claim, Runnable action) {
        Lane lane = claim.lane();
        lane.due.add(action);
        lane.wakeIfIdle();
        if (isOnThreads && lane.awaited != claim) {
            lanes.withdraw(lane.request);
        }
    }

    /** Returns the actions for the handlers that have run for too long on their lanes' threads. */
    List<Runnable> timeouts(long timeoutMillis, long nowNanos) {
        List<Runnable> actions = new ArrayList<>();
        for (OpenClaim claim : open) {
            if (claim.phase == Phase.RUNNING
                    && TimeUnit.NANOSECONDS.toMillis(nowNanos - claim.startedNanos) >= timeoutMillis) {
                Lane lane = claim.lane();
                actions.add(() -> lane.timeOut(claim));
            }
        }
        return actions;
    }

    /** Sends refused results again, because a limit of the space is not the entry's fault, and a second run would repeat effects. */
    void retryRefused(long keptNanos, long nowNanos) {
        for (OpenClaim claim : refused == 0 ? List.<OpenClaim>of() : open) {
            boolean isOver = claim.triedNanos - claim.sinceNanos >= keptNanos;
            if (claim.phase == Phase.REFUSED && (isOver || nowNanos - claim.triedNanos >= claim.pauseNanos)) {
                lanes.post(isOver ? claim::discardResults : claim::resend);
                claim.triedNanos = nowNanos;
                claim.pauseNanos = ConsumerTimes.REFUSAL_PAUSE_NANOS.after(claim.pauseNanos);
                move(claim, Phase.SETTLING);
            }
        }
    }

    /**
     * Returns whether an entry that was claimed ahead has waited for too long. Only workers know which of their handlers have
     * started, so that is also the case if more running entries are overdue than there are slots.
     */
    boolean hasOverdue(long patienceNanos, int slots, long nowNanos) {
        int running = 0;
        for (OpenClaim claim : open) {
            if (nowNanos - claim.sinceNanos >= patienceNanos
                    && (claim.phase == Phase.RUNNING
                            ? ++running > slots
                            : claim.phase == Phase.WAITING && claim.isAhead)) {
                return true;
            }
        }
        return false;
    }

    /** Asks the workers for the entries that they have had for the given time, unless their handlers have started. */
    void recall(long ageNanos, long nowNanos) {
        for (OpenClaim claim : open) {
            if (claim.phase == Phase.RUNNING) {
                claim.isRecalled = ageNanos == 0 || nowNanos - claim.triedNanos >= ageNanos;
                claim.triedNanos = claim.isRecalled ? nowNanos : claim.triedNanos;
            }
        }
    }

    void checkInvariants() {
        checkCount("settling claims", settling, claim -> claim.phase == Phase.SETTLING);
        checkCount("returning claims", returning, claim -> claim.isReturned);
        checkCount("refused claims", refused, claim -> claim.pauseNanos > 0);
        checkCount("open claims", open.size(), claim -> claim.phase != Phase.ENDED);
        for (Lane lane : lanes.working) {
            checkCount(
                    "running claims in a lane",
                    lane.running,
                    claim -> claim.phase == Phase.RUNNING && claim.lane == lane);
        }
    }

    private void checkCount(String what, int counter, Predicate<OpenClaim> isCounted) {
        checkCount(what, counter, open.stream().filter(isCounted).count());
    }

    static void checkCount(String what, int counter, long actual) {
        if (counter != actual) {
            throw new IllegalStateException("a consumer counts " + counter + " " + what + ", but has " + actual);
        }
    }

    static @Nullable Throwable problemOf(CompletableFuture<?> reply) {
        return reply.isCompletedExceptionally()
                ? reply.handle((value, problem) -> problem).join()
                : null;
    }
}
