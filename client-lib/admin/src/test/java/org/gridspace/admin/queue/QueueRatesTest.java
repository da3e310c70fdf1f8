package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.vocabulary.AttemptedEntry;
import org.gridspace.wire.ClaimRequest;
import org.gridspace.wire.ClaimRequest.Release.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the rates that follow from the samples of a host. */
class QueueRatesTest {
    private static final byte[] ANY = DrivenSpace.pack(null, null, null);

    private final DrivenSpace space = new DrivenSpace();
    private final int order = space.define("shop.Order");

    private void write(int count) {
        space.write(order, count, i -> DrivenSpace.pack("t" + i % 50, "NEW", "a"));
    }

    private List<AttemptedEntry> claim(int count) {
        return space.claim(order, ANY, count, ClaimRequest.Claim.NO_GROUPS);
    }

    private QueueSummary after(int seconds) {
        space.pass(seconds * 1_000L);
        return space.poll().queues().getFirst();
    }

    /** Writes entries, and waits until the rates have forgotten that. */
    private void fill(int count) {
        write(count);
        space.pass(60_000);
    }

    @Test
    void rates_ofAHostThatHasJustStarted_areUnknown() {
        write(5);

        assertThat(after(0).in()).isEqualTo(-1);
    }

    @Test
    void queue_thatShrinks_hasRatesAndAnEndAtTheFirstPoll() {
        fill(1_100);
        write(150);
        claim(450).forEach(space::commit);

        QueueSummary queue = after(5);

        assertThat(queue)
                .extracting(QueueSummary::in, QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(10.0, 30.0, 40_000L);
        assertThat(queue.sources()).extracting(QueueSummary.Source::rate).containsExactly(10.0);
    }

    @Test
    void queue_partlyBehindADeadEntry_hasNoEnd() {
        fill(200);
        List<AttemptedEntry> claims = space.claim(order, ANY, 31, 0);
        space.release(claims.getFirst(), Kind.REJECTED, "no street");
        claims.stream().skip(1).forEach(space::commit);

        assertThat(after(5))
                .extracting(QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(2.0, -1L);
    }

    @ParameterizedTest
    @CsvSource({"10, -1", "50, 15000"})
    void queue_ofAPausedClass_endsOnlyIfAllOfItIsHeld(int held, long leftMillis) {
        fill(100);
        claim(50).forEach(space::commit);
        claim(held);
        space.pause("shop.Order");

        assertThat(after(5).leftMillis()).isEqualTo(leftMillis);
    }

    @Test
    void entries_thatAreTakenButDelayed_haveNotLeft() {
        fill(100);
        claim(40).forEach(each -> space.release(each, Kind.POSTPONED, "closed"));

        assertThat(after(5))
                .extracting(QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(0.0, -1L);
    }

    @Test
    void deaths_andTheRemovalOfDeadEntries_doNotDrainAQueue() {
        fill(100);
        claim(45).forEach(each -> space.release(each, Kind.REJECTED, "no street"));
        assertThat(after(5))
                .extracting(QueueSummary::failures, QueueSummary::leftMillis)
                .containsExactly(3.0, -1L);

        space.pass(60_000);
        space.removeDead(order);

        assertThat(after(5).leftMillis()).isEqualTo(-1);
    }

    @Test
    void rates_twentySecondsAfterABurst_haveForgottenIt() {
        write(500);

        assertThat(after(10).in()).isEqualTo(50);
        assertThat(after(10).in()).isZero();
    }

    @Test
    void claims_thatTheSpaceKeepsRefusing_areAProblemAfterAMinuteUntilOneSucceeds() {
        fill(800);
        for (int second = 0; second < 61; second++) {
            assertThat(space.poll().problems()).isEmpty();
            space.refuseClaim(order, "the space is too full for a query on shop.Order.kind");
            space.pass(second == 59 ? 0 : 1_000);
        }

        assertThat(space.poll().problems()).singleElement().satisfies(problem -> {
            assertThat(problem.cause()).isEqualTo("refused");
            assertThat(problem.toString()).contains("800 entries wait", "shop.Order.kind");
        });

        claim(1).forEach(space::commit);

        assertThat(after(1).cause()).isNotEqualTo("refused");
    }
}
