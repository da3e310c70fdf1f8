package org.gridspace.client.consumer;

import java.util.concurrent.TimeUnit;
import org.gridspace.insight.Answer;

/**
 * Decides whether a consumer that only fails leaves the entries to others. It steps aside after {@value #FAILURES} failures in a
 * row, if another consumer has committed meanwhile and is still at work. The consumer that has committed last therefore never
 * steps aside, and bad entries end dead. Guarded by the monitor of the {@link ConsumerMachine}, except for {@link #isAside}.
 */
public final class StepAsideRule {
    /** The number of failures in a row from which a consumer may step aside. */
    public static final int FAILURES = 10;

    /** Covers the rounding of the space's times. */
    private static final long ROUNDING_MILLIS = 2;

    private final boolean isSelective;
    private volatile int failures;
    private long sinceNanos; // no commit of this consumer is later
    private volatile boolean isAside;
    private boolean isUndecided; // others have held entries, and have neither committed nor failed during this row
    private long progressNanos; // when the others were last seen to keep up
    private long probedNanos;

    /**
     * @param isSelective whether the query has conditions. Other consumers of the class may then serve other entries, so only
     *     their commits of entries that had failed count
     */
    public StepAsideRule(boolean isSelective) {
        this.isSelective = isSelective;
    }

    /** Counts a failure. */
    public void onFailure(long nowNanos) {
        if (failures == 0) {
            isAside = false;
            isUndecided = false;
            sinceNanos = nowNanos;
            progressNanos = nowNanos - ConsumerTimes.OTHERS_BUSY_NANOS;
        }
        failures = Math.min(FAILURES, failures + 1);
    }

    /** Ends the row of failures. Called when a commit is sent, and again when it has been confirmed. */
    public void onCommit() {
        failures = 0;
    }

    /** Returns whether {@link #update} needs reports from the space. */
    public boolean isFailing() {
        return failures >= FAILURES;
    }

    public boolean isAside() {
        return isAside && isFailing();
    }

    /**
     * Decides again.
     *
     * @param ownClaims the number of entries that this consumer holds
     * @param askedNanos when the report was requested
     */
    public void update(Answer.Consumption report, int ownClaims, long askedNanos) {
        long ageMillis = isSelective ? report.retryCommitAgeMillis() : report.commitAgeMillis();
        long rowMillis = TimeUnit.NANOSECONDS.toMillis(askedNanos - sinceNanos) - ROUNDING_MILLIS;
        boolean hasOthers = isFailing() && report.consumers() > 1 && ageMillis < rowMillis;
        isUndecided = report.consumers() > 1
                && (isUndecided || report.held() > ownClaims) // the two counts are from different moments
                && Math.min(report.commitAgeMillis(), report.secondFailerAgeMillis()) >= rowMillis;
        if (hasOthers) {
            long seenNanos = askedNanos - (report.ready() == 0 ? 0 : TimeUnit.MILLISECONDS.toNanos(ageMillis));
            progressNanos += Math.max(0, seenNanos - progressNanos);
        }
        if (!isAside) {
            probedNanos = askedNanos;
        }
        isAside = hasOthers
                && askedNanos - progressNanos
                        < (report.held() > ownClaims
                                ? ConsumerTimes.OTHERS_BUSY_NANOS
                                : ConsumerTimes.OTHERS_IDLE_NANOS);
    }

    /** Returns whether to leave last attempts to others. That also holds while their slow handlers have no outcome yet. */
    public boolean sparesLastAttempts() {
        return isFailing() && (isAside || isUndecided);
    }

    /** Returns whether the consumer may ask for entries. */
    public boolean mayClaim(long nowNanos) {
        return !isAside() || isProbeDue(nowNanos);
    }

    private boolean isProbeDue(long nowNanos) {
        return nowNanos - probedNanos >= ConsumerTimes.PROBE_NANOS;
    }

    /** Returns whether the consumer may handle an entry that it has claimed, which may then be its probe. */
    public boolean tryHandle(long nowNanos) {
        if (!isAside()) {
            return true;
        } else if (!isProbeDue(nowNanos)) {
            return false;
        }
        probedNanos = nowNanos;
        return true;
    }
}
