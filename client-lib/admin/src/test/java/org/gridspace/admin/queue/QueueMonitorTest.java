package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.gridspace.admin.finding.CommandHints;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Consumer;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.QueueActivity;
import org.gridspace.insight.Trend;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests trends and totals on the figures that a host reports for a queue that follows a script, with a clock of its own. */
class QueueMonitorTest {
    private static final long START = 1_000_000;

    private final QueueMonitor monitor = new QueueMonitor(new ClientNameCache());
    private List<Answer.Throttle> throttles = List.of();
    private final List<Trend.Sample> samples = new ArrayList<>();
    private List<Finding> findings = List.of();
    private final List<Boolean> alerted = new ArrayList<>();
    private long term = 900_000;
    private long readySince;
    private long shortestAlertedWait = Long.MAX_VALUE;
    private long held;
    private long failed;
    private int slots;

    private QueueSummary poll(long second, long written, long ready) {
        long now = START + second * 1_000;
        QueueMonitor.Result result = monitor.update(
                new CommandHints("shop", ""),
                new Answer.Accounts(
                        now, term, term, List.of(account(now, written, ready)), 0, Answer.Shortage.NONE, "", 0));
        findings = result.problems();
        return result.queues().get(0);
    }

    /** Returns the account of a queue whose consumers want all entries. */
    private AccountFigures account(long now, long written, long ready) {
        long since = readySince == 0 ? term : readySince;
        List<Part> parts = Stream.of(
                        new Part(State.RUNNING, false, held, 0, now, 0, FieldPreview.NULL, Consumer.NONE, false),
                        new Part(State.BUSY, false, ready, 0, since, 7, FieldPreview.NULL, Consumer.NONE, false))
                .filter(part -> part.count() > 0)
                .toList();
        List<Trend.Sample> series = Stream.concat(
                        samples.stream().filter(sample -> sample.atMillis() < now),
                        Stream.of(new Trend.Sample(now, ready, held, ready + held, written)))
                .toList();
        return new AccountFigures(
                "shop.Order",
                0,
                new AccountFigures.Sizes(ready, held, 0, 0),
                0,
                parts,
                List.of(),
                AccountFigures.Keys.NONE,
                List.of(),
                0,
                "",
                slots,
                "",
                Answer.Throttle.lowestLimit(throttles),
                Trend.of(series, ready == 0 ? 0 : now - since, 0, 0),
                AccountFigures.Attempts.NONE,
                0,
                new QueueActivity(
                        ready == 0 ? 0 : 7,
                        readySince,
                        0,
                        List.of(),
                        0,
                        0,
                        new QueueActivity.Totals(written, 0, 0, failed, 0),
                        new QueueActivity.Recent(0, 0, 0, 0, 0, List.of()),
                        List.of()));
    }

    /** Runs a queue with the given arrivals in each second, and returns the findings of the seconds that are watched. */
    private List<Finding> run(int seconds, int watchedFrom, int capacity, IntUnaryOperator arrivals) {
        return run(seconds, watchedFrom, second -> capacity, arrivals);
    }

    private List<Finding> run(int seconds, int watchedFrom, IntUnaryOperator capacity, IntUnaryOperator arrivals) {
        Queue<Long> ready = new ArrayDeque<>();
        List<Finding> all = new ArrayList<>();
        long written = 0;
        for (int second = 0; second < seconds; second++) {
            for (int i = arrivals.applyAsInt(second); i > 0; i--, written++) {
                ready.add(START + second * 1_000L);
            }
            for (int i = 0; i < capacity.applyAsInt(second); i++) {
                ready.poll();
            }
            readySince = ready.isEmpty() ? 0 : ready.peek();
            if (second % 10 == 7) {
                long size = ready.size();
                samples.add(new Trend.Sample(START + second * 1_000L, size, held, size + held, written + held));
                samples.subList(0, Math.max(0, samples.size() - 30)).clear();
            }
            if (second >= watchedFrom) {
                poll(second, written + held, ready.size());
                all.addAll(findings);
                alerted.add(!findings.isEmpty());
                if (!findings.isEmpty()) {
                    shortestAlertedWait = Math.min(shortestAlertedWait, START + second * 1_000L - readySince);
                }
            }
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource({"0, 2, 1, 'About 10 slots'", "89, 2, 1, 'About 10 slots'", "0, 4, 0, 'About 40 slots'"})
    void backlog_thatGrowsAndAges_isNamedWithTheSlotsThatKeepUp(int watchedFrom, int held, int slots, String remedy) {
        this.held = held;
        this.slots = slots;

        run(90, watchedFrom, 2, second -> 20);

        assertThat(findings)
                .singleElement()
                .asString()
                .contains("Order do not keep up", "20 per second, and leave at 2.", remedy);
    }

    @Test
    void backlog_thatGrowsSlowlyInBursts_staysAnAlert() {
        IntUnaryOperator bursts = second -> second % 10 == 0 ? 10 : 0;
        List<Finding> all = run(300, 0, second -> second % 3 == 0 ? 1 : 0, bursts);

        assertThat(all).hasSizeGreaterThan(200);
        // The age of the oldest entry falls back below a minute once, when its burst has been handled.
        assertThat(alerted.subList(90, 300)).containsOnly(true);
    }

    @Test
    void backlog_thatHasStoppedGrowing_isNoAlert() {
        assertThat(run(400, 315, second -> second < 300 ? 0 : 30, second -> 20)).isEmpty();
    }

    @Test
    void backlog_ofWhichNothingIsFinished_isAnAlertWithoutArrivals() {
        held = 1;
        run(400, 365, 0, second -> second < 300 ? 20 : 0);

        assertThat(findings).singleElement().asString().contains("finish nothing");
    }

    @Test
    void backlog_behindALimit_blamesTheLimit() {
        throttles = List.of(new Answer.Throttle("shop.Order", false, 120, 60_000));

        run(90, 0, 2, second -> 20);

        assertThat(findings)
                .singleElement()
                .asString()
                .contains("limit of 120/m is too low")
                .containsOnlyOnce(" 120/m");
    }

    @Test
    void backlog_ofBatchesThatAreTooLarge_staysAnAlertBetweenThem() {
        assertThat(run(360, 0, 10, second -> second % 30 == 0 ? 600 : 0))
                .hasSizeGreaterThan(240)
                .allMatch(alert -> alert.title().contains("do not keep up"));
    }

    @ParameterizedTest
    @CsvSource({"60, 1, 550", "120, 1, 1100", "300, 1, 2900", "120, 20, 55", "30, 5, 58"})
    void bursts_thatTheConsumersAbsorb_raiseNothingInTenMinutes(int period, int length, int perSecond) {
        assertThat(run(600, 0, 10, second -> second % period < length ? perSecond : 0))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {101, 102, 103, 104, 105, 106, 107, 108})
    void randomLoad_nearTheCapacity_raisesNothingUnlessAnEntryHasWaitedAMinute(int seed) {
        var random = new Random(seed);

        run(600, 0, 10, second -> random.nextInt(20) == 0 ? 150 : random.nextInt(3));

        assertThat(shortestAlertedWait).isGreaterThanOrEqualTo(60_000);
    }

    @ParameterizedTest
    @CsvSource({"101, false", "102, false", "103, false", "104, false", "105, true", "106, true", "107, true"})
    void randomLoad_atThreeQuartersOfTheCapacity_raisesNothingInTenMinutes(int seed, boolean isLimited) {
        throttles = isLimited ? List.of(new Answer.Throttle("shop.Order", false, 10, 1_000)) : List.of();
        var random = new Random(seed);

        assertThat(run(600, 0, 10, second -> random.nextInt(10) == 0 ? 66 : random.nextInt(3)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4, 8})
    void limit_evenIfOnlyALittleTooLow_isNamedWithinEightySeconds(int limit) {
        throttles = List.of(new Answer.Throttle("shop.Order", false, limit, 1_000));

        run(200, 0, limit, second -> second < 20 ? 0 : 10);

        assertThat(alerted.subList(0, 80)).containsOnly(false);
        assertThat(alerted.subList(100, 200)).containsOnly(true);
        assertThat(findings).singleElement().asString().contains("is too low");
    }

    @ParameterizedTest
    @ValueSource(ints = {68, 93, 150})
    void backlog_whoseFloodHasEnded_isNoAlertTwentySecondsLater(int end) {
        throttles = List.of(new Answer.Throttle("shop.Order", false, 3, 1_000));

        assertThat(run(end + 200, end + 20, 3, second -> second < end ? 8 : 1)).isEmpty();
    }

    @Test
    void totals_whenAnotherLeaderReportsOtherCounts_doNotJump() {
        poll(0, 0, 0);
        failed = 5;
        poll(1, 0, 0);
        term++;
        failed = 900;
        poll(2, 0, 0);
        failed = 902;

        assertThat(poll(3, 0, 0).totals()).isEqualTo(new QueueSummary.Totals(0, 0, 7, 0));
    }

    @Test
    void age_ofAnEntryOlderThanTheLeader_isALowerBound() {
        assertThat(poll(0, 1, 1))
                .extracting(QueueSummary::oldestMillis, QueueSummary::oldestAtLeast)
                .containsExactly(100_000L, true);
    }

    @Test
    void age_thatAnEarlierLeaderKnew_isKept() {
        readySince = 990_000;
        assertThat(poll(0, 1, 1).oldestMillis()).isEqualTo(10_000);
        readySince = 0;
        term = START + 1_000;
        assertThat(poll(2, 1, 1))
                .extracting(QueueSummary::oldestMillis, QueueSummary::oldestAtLeast)
                .containsExactly(12_000L, false);
    }
}
