package org.gridspace.client;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.gridspace.client.consumer.EntryReturns;
import org.gridspace.client.consumer.SoloGate;
import org.gridspace.client.consumer.StepAsideRule;
import org.gridspace.client.consumer.TestHooks;
import org.gridspace.client.consumer.Verdict;
import org.gridspace.client.consumer.Verdict.Failed;
import org.gridspace.client.consumer.Verdict.Postponed;
import org.gridspace.client.consumer.Verdict.Returned;
import org.gridspace.common.LruMap;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a consumer claims, and which of its claimed entries reach the handler, so that only an entry's own fault makes it
 * dead. Thread-safe.
 */
final class ClaimAdmission<T> {
    /** Limits how many entries a thread may claim. */
    enum Pace {
        /** As many as it can handle. */
        FULL,
        /** One, once its other claims have ended. It then waits for at most {@link #SOLO_WAIT_MILLIS}. */
        SOLO,
        NONE
    }

    /** Long enough for another program to return the entry that is to be handled alone. */
    static final long SOLO_WAIT_MILLIS = 1_000;

    private static final SoloGate GATE = new SoloGate();
    private static final Verdict RETURNED = new Returned();
    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Answer.Consumption NO_OTHERS =
            new Answer.Consumption(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 1, 0, 0);

    private final ConsumerCore<T> consumer;
    private final QuerySet<T> unpacker;
    private final StepAsideRule rule;
    private final EntryReturns unreadable = new EntryReturns(8); // half a minute of delays
    private final EntryReturns spared = new EntryReturns(20); // two minutes
    private final Map<Long, Integer> soloAttempts = Collections.synchronizedMap(new LruMap<>(10_000));
    private volatile int failedType; // the type ID of the entry that has failed last
    private volatile boolean hasToldAside;

    @GuardedBy("this")
    private Answer.@Nullable Consumption report;

    @GuardedBy("this")
    private long reportedNanos;

    ClaimAdmission(ConsumerCore<T> consumer) {
        this.consumer = consumer;
        this.unpacker = QuerySet.of(consumer.query);
        this.rule = new StepAsideRule(consumer.query.template().isSelective());
    }

    /** Returns a thread's side of the gate that all consumers of this process share. */
    SoloGate.Member newGateMember() {
        return GATE.new Member(consumer.clock, consumer::wake);
    }

    /** Returns how many entries a thread may claim now. May ask the space. */
    Pace pace(SoloGate.Member gate) throws InterruptedException {
        if (rule.isFailing() || hasToldAside) {
            review(rule.isAside() ? ANSWER_NANOS : ConsumerCore.TICK_NANOS);
            if (!rule.mayClaim(consumer.clock.getAsLong())) {
                gate.endTurn();
                return Pace.NONE;
            }
        }
        if (!gate.enter()) {
            return Pace.NONE;
        }
        return !gate.hasTurn() ? Pace.FULL : gate.isAlone() ? Pace.SOLO : Pace.NONE;
    }

    /**
     * Returns null if the entry is ready for its handler, and otherwise the verdict on it. May ask the space.
     *
     * @param pace the pace at which the entry was claimed
     */
    @Nullable
    Verdict admit(SessionClaim<T> claim, SoloGate.Member gate, Pace pace) throws InterruptedException {
        Verdict refusal = consumer.isStopping() ? RETURNED : rule.isFailing() ? verdictWhileFailing(claim) : null;
        if (refusal != null) {
            return refusal;
        } else if (mustRunAlone(claim)) {
            if (!gate.takeTurn()) {
                return gate.isBarred() ? RETURNED : new Postponed("another entry is being handled alone");
            } else if (pace != Pace.SOLO) {
                return RETURNED; // it must not be claimed while the other handlers finish
            }
            soloAttempts.put(claim.entryId(), claim.attempt());
            consumer.log.warn("handles " + claim + " alone, because the entry may have crashed its program");
        } else if (pace == Pace.SOLO) {
            gate.endTurn();
        } else if (gate.isBarred() || gate.hasTurn()) {
            return RETURNED;
        }
        Failed unusable = claim.unpack(unpacker);
        if (unusable != null) {
            return verdictOnUnusable(claim, unusable);
        }
        return claim.hasFaultAt(TestHooks.Point.BEFORE_HANDLER) ? RETURNED : null;
    }

    /** An entry that has run alone and was postponed keeps its reason, and must not stop the other consumers each time. */
    private boolean mustRunAlone(SessionClaim<T> claim) {
        return claim.isSuspectedOfCrashes(consumer instanceof ThreadConsumer)
                && !Objects.equals(soloAttempts.get(claim.entryId()), claim.attempt())
                && consumer.hasWorker();
    }

    /** Leaves a last attempt to the others only for a while, because they may not serve that entry. */
    private @Nullable Verdict verdictWhileFailing(SessionClaim<T> claim) throws InterruptedException {
        review(ConsumerCore.TICK_NANOS);
        long now = consumer.clock.getAsLong();
        OptionalLong delayMillis =
                claim.isLast() && rule.sparesLastAttempts() ? spared.next(claim.entryId(), now) : OptionalLong.empty();
        if (delayMillis.isPresent()) {
            return new Postponed(
                    "a consumer that keeps failing leaves the last attempt to others", delayMillis.getAsLong(), false);
        }
        return rule.tryHandle(now) ? null : RETURNED;
    }

    private Verdict verdictOnUnusable(SessionClaim<T> claim, Failed failure) throws InterruptedException {
        failedType = claim.typeId();
        OptionalLong delayMillis = review(ConsumerCore.TICK_NANOS).consumers() > 1
                ? unreadable.next(claim.entryId(), consumer.clock.getAsLong())
                : OptionalLong.empty();
        if (delayMillis.isEmpty()) {
            return failure;
        }
        onFailure(claim);
        return new Postponed("left to other consumers: " + failure.reason(), delayMillis.getAsLong(), false);
    }

    void onFailure(SessionClaim<T> claim) {
        failedType = claim.typeId();
        rule.onFailure(consumer.clock.getAsLong());
        consumer.yieldToOthers();
    }

    void onCommit() {
        rule.onCommit();
    }

    boolean isAside() {
        return rule.isAside();
    }

    /** Returns what the space knows of the other consumers, and decides again if the last report is older than the limit. */
    private synchronized Answer.Consumption review(long maxAgeNanos) throws InterruptedException {
        long now = consumer.clock.getAsLong();
        if (report == null || now - reportedNanos >= maxAgeNanos) {
            int ownClaims = consumer.openClaims();
            report = ask();
            reportedNanos = consumer.clock.getAsLong();
            rule.update(report, Math.max(ownClaims, consumer.openClaims()), now);
        }
        if (hasToldAside != rule.isAside()) {
            hasToldAside = !hasToldAside;
            consumer.log.tell(
                    hasToldAside
                            ? "steps aside, because it has failed at least " + StepAsideRule.FAILURES
                                    + " times in a row while another consumer succeeds. It tries a single entry from time to"
                                    + " time; check this program and its machine"
                            : "claims entries again");
        }
        consumer.source.reportAside(hasToldAside);
        return report;
    }

    /** Without an answer, the consumer behaves as if it were the only one. */
    private Answer.Consumption ask() throws InterruptedException {
        try {
            return consumer.source
                    .ask(new Question.Consumption(failedType, 0))
                    .get(ANSWER_NANOS, TimeUnit.NANOSECONDS)
                    .orElse(NO_OTHERS);
        } catch (ExecutionException | TimeoutException e) {
            return NO_OTHERS;
        }
    }
}
