package org.gridspace.verify.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.verify.history.OperationResult;
import org.gridspace.verify.history.OperationResult.Attempted;
import org.gridspace.verify.history.OperationResult.EntryState;
import org.gridspace.verify.history.RecordedRequest.ClaimStep;
import org.gridspace.verify.history.RecordedRequest.ClaimStep.Kind;
import org.junit.jupiter.api.Test;

/** Tests the rules for claims on hand-written histories of entry 7. Consecutive operations start 10 ms apart. */
class ClaimRulesTest {
    private static final long ID = 7;

    private final Told told = new Told();
    private long now;
    private long claims;
    private int attempt;

    private ClaimRulesTest run(ClaimStep step, OperationResult result) {
        now += 10;
        told.op(1, now, now + 1, step, result);
        return this;
    }

    private ClaimRulesTest write(long delayMillis) {
        return run(new ClaimStep(Kind.WRITE, ID, 0, 0, delayMillis), Told.done());
    }

    private ClaimRulesTest claim(int number) {
        attempt = number;
        return run(new ClaimStep(Kind.CLAIM, 0, ++claims, 0, 0), state(number - 1, ""));
    }

    private ClaimRulesTest decide(Kind kind) {
        return run(new ClaimStep(kind, ID, claims, attempt, 0), Told.done());
    }

    private ClaimRulesTest retryIn(long delayMillis) {
        return run(new ClaimStep(Kind.RETRY, ID, claims, attempt, delayMillis), Told.done());
    }

    private ClaimRulesTest rejected() {
        return write(0).claim(1).decide(Kind.REJECT);
    }

    private ClaimRulesTest dead(int failures, String reason) {
        return run(new ClaimStep(Kind.DEAD, 0, 0, 0, 0), state(failures, reason));
    }

    private ClaimRulesTest noneDead() {
        return run(new ClaimStep(Kind.DEAD, 0, 0, 0, 0), new Attempted(List.of()));
    }

    private ClaimRulesTest revive() {
        return run(new ClaimStep(Kind.REVIVE, ID, 0, 0, 0), Told.done());
    }

    private ClaimRulesTest results(Long... ids) {
        return run(new ClaimStep(Kind.RESULTS, 0, 0, 0, 0), ids.length == 0 ? Told.nothing() : Told.found(ids));
    }

    /** Adds a claim of another client, which dies before the reply. Its session has ended by the given time. */
    private ClaimRulesTest unknownClaim(long goneByMillis) {
        told.lost(2, now += 10, new ClaimStep(Kind.CLAIM, 0, ++claims, 0, 0)).broken(2, goneByMillis);
        return this;
    }

    private static Attempted state(int failures, String reason) {
        return new Attempted(List.of(new EntryState(ID, failures, reason)));
    }

    private void passes() {
        assertThat(told.verdict().violations()).isEmpty();
    }

    private void violates(String problem) {
        assertThat(told.verdict().violations())
                .filteredOn(violation -> violation.kind() == Violation.Kind.CLAIMS)
                .extracting(Violation::explanation)
                .anySatisfy(explanation -> assertThat(explanation).contains("#7", problem));
    }

    @Test
    void entry_diesIsRevivedAndCommitted_passes() {
        write(10).claim(1).decide(Kind.RELEASE).claim(1).retryIn(10);
        claim(2).retryIn(0).claim(3).retryIn(0).dead(3, "c4 failed");
        revive().noneDead().claim(1).decide(Kind.COMMIT).noneDead().results(ID).passes();
    }

    @Test
    void entry_missingInTheEnd_isLost() {
        write(0).unknownClaim(0).noneDead().results().violates("is lost");
    }

    @Test
    void entry_stillDelayedInTheEnd_passes() {
        write(1_000).noneDead().results().passes();
    }

    @Test
    void entry_possiblyHeldByASessionThatHasNotExpired_passes() {
        write(0).unknownClaim(Long.MAX_VALUE).noneDead().results().passes();
    }

    @Test
    void entry_neverWritten_violates() {
        claim(1).violates("had not been written");
    }

    @Test
    void entry_committedTwice_violates() {
        write(0).claim(1).claim(1).decide(Kind.COMMIT).decide(Kind.COMMIT).violates("committed twice");
    }

    @Test
    void entry_claimedAfterItsCommit_violates() {
        write(0).claim(1).decide(Kind.COMMIT).claim(1).violates("after its commit");
    }

    @Test
    void result_duplicated_violates() {
        write(0).claim(1).decide(Kind.COMMIT).noneDead().results(ID, ID).violates("two results");
    }

    @Test
    void result_missing_violates() {
        write(0).claim(1).decide(Kind.COMMIT).noneDead().results().violates("result is lost");
    }

    @Test
    void result_withoutCommit_violates() {
        write(0).noneDead().results(ID).violates("without a commit");
    }

    @Test
    void attempt_goesBackwards_violates() {
        write(0).claim(1).retryIn(0).claim(1).violates("went back from 1 to 0");
    }

    @Test
    void attempt_risesAfterARelease_violatesEvenIfTheSessionExpiresLater() {
        told.broken(1, 1_000);
        write(0).claim(1).decide(Kind.RELEASE).claim(2).violates("lost an attempt");
    }

    @Test
    void attempt_risesAfterAGracefulClose_violates() {
        write(0).claim(1).claim(2).violates("lost an attempt");
    }

    @Test
    void attempt_risesOnceForEachExpiredClaim_passes() {
        told.broken(1, 1_000);
        write(0).claim(1).unknownClaim(0).claim(3).passes();
    }

    @Test
    void attempt_risesTwiceForOneExpiredClaim_violates() {
        write(0).unknownClaim(0).claim(3).violates("lost an attempt");
    }

    @Test
    void attempt_survivesARevival_violates() {
        rejected().revive().claim(2).violates("lost an attempt");
    }

    @Test
    void attempt_beyondTheLast_violates() {
        told.broken(1, 1_000);
        write(0).claim(1).claim(2).claim(3).claim(4).violates("more than its 3 attempts");
    }

    @Test
    void delayedWrite_claimedEarly_violates() {
        write(12).claim(1).violates("before its delay of 12 ms");
    }

    @Test
    void delayedRetry_deliveredEarlyToAWaitingClaim_violates() {
        told.op(2, 1, 50, new ClaimStep(Kind.CLAIM, 0, 99, 0, 0), state(1, ""));
        write(0).claim(1).retryIn(100).violates("before its delay of 100 ms");
    }

    @Test
    void deadEntry_claimed_violates() {
        rejected().claim(2).violates("claimed without being revived");
    }

    @Test
    void deadEntry_vanishes_violates() {
        rejected().noneDead().violates("vanished");
    }

    @Test
    void deadEntry_losesItsReason_violates() {
        rejected().dead(1, "").violates("without a reason");
    }

    @Test
    void deadEntry_changesItsReason_violates() {
        rejected().dead(1, "another").violates("changed its reason");
    }

    @Test
    void deadEntry_withAttemptsLeft_violates() {
        write(0).claim(1).retryIn(0).dead(1, "c1 failed").violates("attempts left");
    }
}
