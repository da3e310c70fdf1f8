package org.gridspace.admin.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.ClientNameCache;
import org.gridspace.entry.EntryType;
import org.gridspace.insight.AccountFigures;
import org.gridspace.insight.AccountFigures.Consumer;
import org.gridspace.insight.AccountFigures.Part;
import org.gridspace.insight.AccountFigures.State;
import org.gridspace.insight.Answer;
import org.gridspace.insight.FieldPreview;
import org.gridspace.insight.FlowFigures;
import org.gridspace.insight.QueueFigures;
import org.gridspace.insight.Trend;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests rates and trends on the figures that a host reports for a queue that follows a script, with a clock of its own. */
class QueueMonitorTest {
    private static final long START = 1_000_000;
    private static final Map<Integer, EntryType> TYPES =
            Map.of(1, new EntryType(List.of(new EntryType.Level("shop.Order", List.of()))));

    private final OperationCounter counter = new OperationCounter();
    private final QueueMonitor monitor = new QueueMonitor(new ClientNameCache(), counter);
    private List<Answer.Throttle> throttles = List.of();
    private final List<FlowFigures.Sample> samples = new ArrayList<>();
    private List<Finding> findings = List.of();
    private final List<Boolean> alerted = new ArrayList<>();
    private FlowFigures.BlockedGroups blocked = FlowFigures.BlockedGroups.NONE;
    private long term = 900_000;
    private long readySince;
    private long shortestAlertedWait = Long.MAX_VALUE;
    private long held;
    private long dead;
    private long failed;
    private int slots;
    private boolean isReported = true;

    private QueueSummary poll(long second, long written, long ready, long delayed) {
        long now = START + second * 1_000;
        long absent = held + delayed + dead;
        var type = new Answer.TypeFigures(1, ready + absent, absent, 0, written, 9 * second, 0, delayed, dead);
        var figures = new Answer.Figures(now, 1, written, 0, 0, 0, 0, 0, 0, 0, 0, List.of(type));
        var none = QueueFigures.Failure.NONE;
        var queue = new QueueFigures(1, ready == 0 ? 0 : 7, readySince, now, 0, List.of(4L), none, none);
        var flow = new FlowFigures(
                1,
                0,
                failed,
                dead,
                List.of(),
                slots,
                false,
                FlowFigures.Failures.NONE,
                FlowFigures.Failures.NONE,
                blocked,
                samples);
        var state = new ClassState("shop.Order", List.of(type), List.of(queue), List.of(flow), throttles);
        counter.update(figures, "");
        QueueMonitor.Result result = monitor.update(
                "shop",
                new QueueMonitor.Poll(
                        figures,
                        new Answer.Queues(term, isReported ? List.of(queue) : List.of()),
                        new Answer.Flows(term, isReported ? List.of(flow) : List.of(), throttles),
                        new Answer.Accounts(
                                now,
                                isReported ? List.of(account(state, now)) : List.of(),
                                Answer.Shortage.NONE,
                                "",
                                0),
                        TYPES));
        findings = List.copyOf(result.alerts());
        return result.queues().get(0);
    }

    /** Returns the account of a queue whose consumers want all entries. */
    private AccountFigures account(ClassState state, long now) {
        long since = readySince == 0 ? term : readySince;
        State ofReady = state.pausedClass().isEmpty() ? State.BUSY : State.PAUSED;
        List<Part> parts = Stream.of(
                        new Part(State.RUNNING, false, held, now, 0, FieldPreview.NULL, Consumer.NONE),
                        new Part(State.DEAD, false, dead, now, 5, FieldPreview.NULL, Consumer.NONE),
                        new Part(State.DEAD, true, blocked.entries(), since, 5, FieldPreview.NULL, Consumer.NONE),
                        new Part(
                                ofReady,
                                false,
                                state.ready() - blocked.entries(),
                                since,
                                7,
                                FieldPreview.NULL,
                                Consumer.NONE))
                .filter(part -> part.count() > 0)
                .toList();
        Trend trend = Trend.of(state.samples(now), state.ready() == 0 ? 0 : now - since, 0, 0);
        return new AccountFigures(
                state.className(),
                0,
                state.countsOnly(now).sizes(),
                true,
                parts,
                List.of(),
                AccountFigures.Keys.NONE,
                List.of(),
                slots,
                state.pausedClass(),
                state.limit(),
                trend,
                AccountFigures.Attempts.NONE,
                0);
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
                samples.add(new FlowFigures.Sample(START + second * 1_000L, size, held, size + held, written + held));
                samples.subList(0, Math.max(0, samples.size() - 30)).clear();
            }
            if (second >= watchedFrom) {
                poll(second, written + held, ready.size(), 0);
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

        assertThat(findings).singleElement().asString().contains("limit of 120/m is too low");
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
    void backlog_thatShrinks_hasRatesAndAnEnd() {
        assertThat(poll(0, 1_000, 1_000, 0).in()).isEqualTo(-1);
        assertThat(poll(5, 1_050, 900, 0))
                .extracting(QueueSummary::in, QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(10.0, 30.0, 45_000L);
    }

    @Test
    void backlog_partlyBehindADeadEntry_hasNoEnd() {
        dead = 1;
        blocked = new FlowFigures.BlockedGroups(1, 3, 5, 3, 0, FieldPreview.NULL, "no street");
        poll(0, 101, 100, 0);

        assertThat(poll(5, 101, 50, 0))
                .extracting(QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(10.0, -1L);
    }

    @ParameterizedTest
    @CsvSource({"40, 10, -1", "0, 50, 5000"})
    void backlog_ofAPausedClass_endsOnlyIfAllOfItIsHeld(long ready, long held, long leftMillis) {
        poll(0, 100, 100, 0);
        throttles = List.of(new Answer.Throttle("shop.Order", true, 0, 0));
        this.held = held;

        assertThat(poll(5, 100, ready, 0).leftMillis()).isEqualTo(leftMillis);
    }

    @Test
    void entries_thatAreTakenButReturnOrAreDelayed_haveNotLeft() {
        poll(0, 100, 100, 0);
        assertThat(poll(5, 100, 60, 40))
                .extracting(QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(0.0, -1L);
    }

    @Test
    void deaths_andTheRemovalOfDeadEntries_doNotDrainAQueue() {
        poll(0, 100, 100, 0);
        dead = 40;
        failed = 200;
        assertThat(poll(10, 100, 60, 0))
                .extracting(QueueSummary::failures, QueueSummary::leftMillis)
                .containsExactly(20.0, -1L);
        dead = 0;
        assertThat(poll(20, 100, 60, 0).leftMillis()).isEqualTo(-1);
    }

    @Test
    void totals_whenAnotherLeaderReportsOtherCounts_doNotJump() {
        poll(0, 0, 0, 0);
        failed = 5;
        poll(1, 0, 0, 0);
        term++;
        failed = 900;
        poll(2, 0, 0, 0);
        failed = 902;

        assertThat(poll(3, 0, 0, 0).totals()).isEqualTo(new QueueSummary.Totals(0, 0, 7, 0));
    }

    @Test
    void rates_tenSecondsAfterABurst_haveForgottenIt() {
        poll(0, 0, 0, 0);
        poll(1, 500, 500, 0);
        assertThat(poll(10, 500, 500, 0).in()).isEqualTo(50);
        assertThat(poll(11, 500, 500, 0).in()).isZero();
    }

    @Test
    void age_ofAnEntryOlderThanTheLeader_isALowerBound() {
        assertThat(poll(0, 1, 1, 0))
                .extracting(QueueSummary::oldestMillis, QueueSummary::oldestAtLeast)
                .containsExactly(100_000L, true);
    }

    @Test
    void age_thatAnEarlierLeaderKnew_isKept() {
        readySince = 990_000;
        assertThat(poll(0, 1, 1, 0).oldestMillis()).isEqualTo(10_000);
        readySince = 0;
        term = START + 1_000;
        assertThat(poll(2, 1, 1, 0))
                .extracting(QueueSummary::oldestMillis, QueueSummary::oldestAtLeast)
                .containsExactly(12_000L, false);
    }

    @Test
    void class_beyondThoseThatTheSpaceReportsOn_hasOnlyCounts() {
        isReported = false;
        assertThat(poll(0, 5, 5, 0))
                .extracting(
                        QueueSummary::ready,
                        QueueSummary::oldestMillis,
                        QueueSummary::returns,
                        QueueSummary::consumers,
                        QueueSummary::totals)
                .containsExactly(5L, -1L, -1, null, null);
        assertThat(findings).isEmpty();
        dead = 2;
        assertThat(poll(1, 7, 5, 0).dead()).isEqualTo(2);
        assertThat(findings).singleElement().asString().contains("dead");
    }
}
