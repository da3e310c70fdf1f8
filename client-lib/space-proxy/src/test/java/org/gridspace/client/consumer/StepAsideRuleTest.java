package org.gridspace.client.consumer;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.gridspace.insight.Answer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All times are in seconds since the first failure. */
class StepAsideRuleTest {
    private final StepAsideRule rule = new StepAsideRule(false);

    private void fail(int times) {
        for (int i = 0; i < times; i++) {
            rule.onFailure(0);
        }
    }

    private void report(int now, int lastCommit, int consumers, int ready, int held) {
        var report = new Answer.Consumption(
                SECONDS.toMillis(now - lastCommit), Long.MAX_VALUE, Long.MAX_VALUE, consumers, ready, held);
        rule.update(report, 0, SECONDS.toNanos(now));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "another has just committed, 10, 5, 4, 2, 9, 0, true",
        "too few failures, 9, 5, 4, 2, 9, 0, false",
        "the commit was before the failures, 10, 1, -1, 2, 0, 1, false",
        "the other has left, 10, 5, 4, 1, 9, 0, false",
        "the other has a slow handler, 10, 50, 4, 2, 9, 1, true",
        "the other hangs, 10, 70, 4, 2, 9, 1, false",
        "the other has stopped claiming, 10, 7, 4, 2, 9, 0, false",
        "the other is idle, 10, 900, 4, 2, 0, 0, true"
    })
    void update_withAReport_decides(
            String situation, int failures, int now, int commit, int consumers, int ready, int held, boolean isAside) {
        fail(failures);

        report(now, commit, consumers, ready, held);

        assertThat(rule.isAside()).as(situation).isEqualTo(isAside);
    }

    @Test
    void update_whenEntriesArriveAfterAQuietHour_staysAside() {
        fail(10);
        report(3_600, 4, 2, 0, 0);

        report(3_601, 4, 2, 100, 1);

        assertThat(rule.isAside()).isTrue();
    }

    @Test
    void probes_whileAside_areRareAndNeverALastAttempt() {
        fail(10);
        report(5, 4, 2, 9, 1);

        assertThat(rule.mayClaim(SECONDS.toNanos(14))).isFalse();
        assertThat(rule.sparesLastAttempts()).isTrue();
        assertThat(rule.mayClaim(SECONDS.toNanos(25))).isTrue();
        assertThat(rule.tryHandle(SECONDS.toNanos(25))).isTrue();
        assertThat(rule.tryHandle(SECONDS.toNanos(25))).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"60, 1, true", "3, 1, false", "60, 0, false"})
    void lastAttempts_beforeAnyCommit_areSparedWhileAnotherHoldsEntriesAndHasNotFailed(
            int secondsSinceItsFailure, int held, boolean isSpared) {
        fail(10);

        rule.update(
                new Answer.Consumption(
                        Long.MAX_VALUE, Long.MAX_VALUE, SECONDS.toMillis(secondsSinceItsFailure), 2, 9, held),
                0,
                SECONDS.toNanos(15));

        assertThat(rule.sparesLastAttempts()).isEqualTo(isSpared);
        assertThat(rule.isAside()).isFalse();
    }

    @Test
    void lastAttempts_whenAReportIsOlderThanAnOwnClaim_areStillSpared() {
        var oneHeld = new Answer.Consumption(Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, 2, 9, 1);
        fail(10);

        rule.update(oneHeld, 0, SECONDS.toNanos(15));
        rule.update(oneHeld, 1, SECONDS.toNanos(16));

        assertThat(rule.sparesLastAttempts()).isTrue();
    }

    @Test
    void commit_whileAside_startsANewRow() {
        fail(10);
        report(5, 4, 2, 9, 1);

        rule.onCommit();
        fail(10);

        assertThat(rule.isAside()).isFalse();
    }
}
