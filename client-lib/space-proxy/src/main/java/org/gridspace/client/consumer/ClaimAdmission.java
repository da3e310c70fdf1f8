package org.gridspace.client.consumer;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.gridspace.client.consumer.Verdict.Postponed;
import org.gridspace.common.LruMap;
import org.gridspace.insight.Answer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of a consumer's claimed entries reach the handler, so that only an entry's own fault makes it dead. Guarded by the
 * monitor of the {@link ConsumerMachine}.
 */
final class ClaimAdmission {
    static final Verdict RETURNED = new Verdict.Returned();

    final StepAsideRule rule;
    final SoloGate.Member gate;

    /** The claim that is being handled alone, or is kept until it can be. */
    @Nullable
    OpenClaim solo;

    /** The type ID of the entry that has failed last. */
    int failedType;

    private final EntryReturns unreadable = new EntryReturns(8); // half a minute of delays
    private final EntryReturns spared = new EntryReturns(20); // two minutes
    private final Map<Long, Integer> soloAttempts = new LruMap<>(10_000);
    private final Map<Long, Integer> returnedSuspects = new LruMap<>(10_000);
    private final Set<Long> discarded = Collections.newSetFromMap(new LruMap<>(10_000));
    private Answer.@Nullable Consumption report;
    private long reportedNanos;

    ClaimAdmission(StepAsideRule rule, SoloGate.Member gate) {
        this.rule = rule;
        this.gate = gate;
    }

    /** Returns whether the next decision needs a newer report on the other consumers. */
    boolean needsReport(@Nullable OpenClaim next, long nowNanos) {
        long maxAgeNanos = next == null && rule.isAside() ? ConsumerTimes.ANSWER_NANOS : ConsumerTimes.TICK_NANOS;
        return (rule.isFailing() || next != null && next.unusable != null)
                && (report == null || nowNanos - reportedNanos >= maxAgeNanos);
    }

    void onReport(Answer.Consumption answer, int ownClaims, long askedNanos, long nowNanos) {
        report = answer;
        reportedNanos = nowNanos;
        rule.update(answer, ownClaims, askedNanos);
    }

    void onFailure(OpenClaim claim, long nowNanos) {
        failedType = claim.facts.typeId();
        rule.onFailure(nowNanos);
    }

    void onEnded(OpenClaim claim, boolean isCommitted) {
        solo = solo == claim ? null : solo;
        if (isCommitted) {
            rule.onCommit();
        } else if (claim.pauseNanos > 0) {
            discarded.add(claim.facts.entryId());
        }
    }

    /**
     * Returns null if the entry may go to its handler, and otherwise the verdict on it.
     *
     * @param isOnlyClaim whether the consumer has no other claim
     * @param keepsResults whether it keeps refused results for each of its slots
     */
    @Nullable
    Verdict admit(OpenClaim claim, boolean isOnlyClaim, boolean keepsResults, boolean hasWorker, long nowNanos) {
        if (claim.unusable != null) {
            return claim.unusable instanceof Verdict.Failed failed
                    ? verdictOnUnusable(claim, failed, nowNanos)
                    : claim.unusable;
        } else if (claim == solo) {
            return null;
        } else if (keepsResults && discarded.contains(claim.facts.entryId())) {
            // Otherwise, entries whose results never fit would take turns, and no later one would start.
            return new Postponed("the space has refused its results before, and still refuses others");
        }
        Verdict refusal = rule.isFailing() ? verdictWhileFailing(claim, nowNanos) : null;
        if (refusal != null) {
            return refusal;
        } else if (hasWorker && mustRunAlone(claim.facts)) {
            return admitAlone(claim, isOnlyClaim, nowNanos);
        } else if (claim.isClaimedAlone) {
            gate.endTurn();
        }
        return null;
    }

    /** An entry that has run alone and was postponed keeps its reason, and must not stop the other consumers each time. */
    private boolean mustRunAlone(OpenClaim.Facts facts) {
        return facts.isSuspect()
                && !Objects.equals(
                        soloAttempts.get(facts.entryId()), facts.attempt().number());
    }

    private @Nullable Verdict admitAlone(OpenClaim claim, boolean isOnlyClaim, long nowNanos) {
        if (!gate.takeTurn(solo != null, nowNanos)) {
            return gate.isBarred(nowNanos) ? RETURNED : new Postponed("another entry is being handled alone");
        } else if (!claim.isClaimedAlone && mayReturnSuspect(claim.facts, isOnlyClaim && gate.isAlone())) {
            return RETURNED;
        }
        solo = claim;
        return null;
    }

    /**
     * A suspect is safest in the space while the other handlers finish, because a crash of theirs then costs it no attempt. But a rate
     * limit, or an older entry, can keep the next claim from getting it. So it goes back only once, and is kept the next time.
     */
    private boolean mayReturnSuspect(OpenClaim.Facts facts, boolean isAlone) {
        Integer attempt = facts.attempt().number();
        return !isAlone && !attempt.equals(returnedSuspects.put(facts.entryId(), attempt));
    }

    /** Records that the handler of {@link #solo} starts, from which the time limits of its turn count. */
    void onSoloStart(OpenClaim claim, long nowNanos) {
        soloAttempts.put(claim.facts.entryId(), claim.facts.attempt().number());
        gate.takeTurn(false, nowNanos);
    }

    /** Leaves a last attempt to the others only for a while, because they may not serve that entry. */
    private @Nullable Verdict verdictWhileFailing(OpenClaim claim, long nowNanos) {
        OptionalLong delayMillis = claim.facts.attempt().isLast() && rule.sparesLastAttempts()
                ? spared.next(claim.facts.entryId(), nowNanos)
                : OptionalLong.empty();
        if (delayMillis.isPresent()) {
            return new Postponed(
                    "a consumer that keeps failing leaves the last attempt to others", delayMillis.getAsLong(), false);
        }
        return rule.tryHandle(nowNanos) ? null : RETURNED;
    }

    private Verdict verdictOnUnusable(OpenClaim claim, Verdict.Failed failure, long nowNanos) {
        OptionalLong delayMillis = report != null && report.consumers() > 1
                ? unreadable.next(claim.facts.entryId(), nowNanos)
                : OptionalLong.empty();
        if (delayMillis.isEmpty()) {
            return failure;
        }
        onFailure(claim, nowNanos);
        return new Postponed("left to other consumers: " + failure.reason(), delayMillis.getAsLong(), false);
    }
}
