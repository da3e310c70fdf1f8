package org.gridspace.local.inprocess;

import static java.time.Duration.ofDays;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.bookkeeping.ScheduledTime;
import org.gridspace.client.Counts;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.Retry;
import org.gridspace.client.Schedule;
import org.gridspace.client.SpaceClients;
import org.gridspace.client.TypedSpace;
import org.gridspace.client.TypedTransaction;
import org.gridspace.client.Write;
import org.gridspace.junit.GridClock;
import org.gridspace.junit.GridTest;
import org.gridspace.wire.ClaimRequest.EndDelay;
import org.junit.jupiter.api.BeforeEach;

/** Tests schedules as a program uses them. */
class ScheduledEntriesTest {
    private static final Query<Report> REPORTS = Query.of(Report.class);
    private static final Query<ScheduledTime> STORED = Query.of(ScheduledTime.class);
    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration DAY = ofDays(1);
    private static final Schedule DAILY = Schedule.every(DAY);
    private static final Schedule WEEKLY = Schedule.every(ofDays(7));

    private TypedSpace space;
    private GridClock clock;
    private Instant start; // due for both schedules, and an hour ago

    record Report(Instant due) {}

    @BeforeEach
    void startAWeek(TypedSpace itsSpace, GridClock itsClock) {
        space = itsSpace;
        clock = itsClock;
        Instant now = clock.instant();
        start = WEEKLY.next(now);
        clock.advance(Duration.between(now, start).plusHours(1));
    }

    private void assertOnlyReport(int day) throws InterruptedException {
        clock.awaitIdle();
        assertThat(space.take(REPORTS, Duration.ZERO)).contains(new Report(start.plus(ofDays(day))));
        assertNoReport();
    }

    private void assertNoReport() throws InterruptedException {
        clock.awaitIdle();
        assertThat(space.count(STORED)).isEqualTo(new Counts(0, 0, 1, 0));
        assertThat(space.count(REPORTS).total()).isZero();
    }

    @GridTest
    void schedule_storedFurtherAheadThanItsTimesAllow_isCorrected() throws Exception {
        Instant wrong = start.plus(ofDays(365));
        space.write(Write.of(new ScheduledTime("daily", DAILY.toString(), wrong.toEpochMilli()))
                .at(wrong));

        space.schedule("daily", DAILY, Report::new);
        clock.advance(DAY);

        assertOnlyReport(1);
    }

    @GridTest(faultRuns = 10)
    void schedule_declaredThreeTimes_writesEachTimeOnce() throws Exception {
        for (int i = 0; i < 3; i++) {
            space.schedule("daily", DAILY, Report::new);
        }
        assertNoReport();
        assertThat(space.standard().readIfExists(null, null, 0)).isNull();

        for (int day = 1; day <= 5; day++) {
            clock.advance(DAY);
            assertOnlyReport(day);
        }
    }

    @GridTest
    void schedule_afterDowntime_writesOnlyTheLatestMissedTime() throws Exception {
        space.schedule("daily", DAILY, Report::new).close();
        clock.advance(ofDays(1_000));

        space.schedule("daily", DAILY, Report::new);

        assertOnlyReport(1_000);
    }

    @GridTest
    void schedule_declaredDifferently_changesTheTimesOfEarlierPrograms() throws Exception {
        space.schedule("report", DAILY, Report::new);
        space.schedule("report", WEEKLY, Report::new).close();

        clock.advance(ofDays(6));
        assertNoReport();
        clock.advance(DAY);
        assertOnlyReport(7);
        clock.advance(ofDays(9));
        assertOnlyReport(14);
    }

    @GridTest
    void unschedule_whileTheFunctionRuns_waitsAndLeavesNothing() throws Exception {
        var proceed = new CompletableFuture<Void>();
        space.schedule(
                "daily",
                DAILY,
                due -> proceed.thenApply(done -> new Report(due)).join());
        clock.advance(DAY);
        await().atMost(LONG).until(() -> space.count(STORED).held() == 1);

        var removed = new CompletableFuture<Boolean>();
        var remover = new Thread(() -> removed.complete(space.unschedule("daily")));
        remover.start();
        await().atMost(LONG)
                .until(() -> Arrays.toString(remover.getStackTrace()).contains("readIfExists"));
        proceed.complete(null);

        assertThat(removed).succeedsWithin(LONG).isEqualTo(true);
        assertThat(space.count(REPORTS).total()).isOne();
        assertThat(space.count(STORED).total()).isZero();
        assertThat(space.unschedule("daily")).isFalse();
    }

    @GridTest
    void function_failingInEveryWay_isRetriedAndNeverDead() throws Exception {
        var calls = new AtomicInteger();
        space.schedule("daily", DAILY, due -> switch (calls.incrementAndGet()) {
            case 1 -> throw new Reject("no");
            case 2 -> throw new IllegalStateException(new Reject("no"));
            case 3 -> null;
            case 4 -> "no entry";
            case 5 -> List.of(space.unschedule("daily"));
            default -> new Report(due);
        });
        clock.advance(DAY);

        for (int failed = 1; failed <= 5; failed++) {
            clock.awaitIdle();
            clock.advance(Duration.ofMinutes(1));
        }
        assertOnlyReport(1);
    }

    @GridTest
    void function_returningACollection_writesItsEntries() throws Exception {
        space.schedule("daily", DAILY, due -> List.of(new Report(due)));
        clock.advance(DAY);

        assertOnlyReport(1);
    }

    @GridTest
    void function_returningASkippedWrite_keepsTheScheduleGoing() throws Exception {
        space.write(new Report(start), TypedSpace.FOREVER);
        space.schedule("daily", DAILY, due -> Write.of(new Report(due)).unless(REPORTS));

        clock.advance(DAY);
        assertOnlyReport(0);
        clock.advance(DAY);
        assertOnlyReport(2);
    }

    @GridTest
    void schedule_withABadNameOrInATransaction_isRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> space.schedule("n".repeat(1_025), DAILY, Report::new))
                .withMessageContaining("1 to 1024 characters");
        try (TypedTransaction transaction = space.begin(LONG)) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> transaction.space().schedule("daily", DAILY, Report::new));
        }
    }

    @GridTest
    void runSchedule_betweenTwoTimes_writesOneEntryForThePresentAndKeepsTheLaterTimes() throws Exception {
        space.schedule("daily", DAILY, Report::new);
        space.schedule("weekly", WEEKLY, Report::new);

        assertThat(SpaceClients.runSchedule(space, "daily")).isTrue();

        clock.awaitIdle();
        assertThat(space.take(REPORTS, Duration.ZERO).orElseThrow().due())
                .isBetween(start.plusSeconds(3_600), start.plusSeconds(7_200));
        assertThat(space.unschedule("weekly")).isTrue();
        assertNoReport();
        for (int day = 1; day <= 2; day++) {
            clock.advance(DAY);
            assertOnlyReport(day);
        }
        assertThat(SpaceClients.runSchedule(space, "weekly")).isFalse();
    }

    @GridTest
    void runSchedule_twiceWhileNoProgramRunsIt_writesOneEntry() throws Exception {
        String name = "n".repeat(Schedule.MAX_NAME_LENGTH);
        space.schedule(name, DAILY, Report::new).close();

        assertThat(SpaceClients.runSchedule(space, name)).isTrue();
        assertThat(SpaceClients.runSchedule(space, name)).isTrue();
        space.schedule(name, DAILY, Report::new);

        assertThat(space.take(REPORTS, LONG)).isPresent();
        assertNoReport();
        clock.advance(DAY);
        assertOnlyReport(1);
    }

    @GridTest
    void giveUp_onAScheduleThatWaits_leavesItAlive() throws Exception {
        space.write(new ScheduledTime("daily", DAILY.toString(), start.toEpochMilli()), TypedSpace.FOREVER);
        space.claim(STORED, Retry.DEFAULT, LONG).orElseThrow().retryIn(DAY, "its function has failed");

        assertThat(SpaceClients.endDelays(space, STORED, EndDelay.Kind.GIVE_UP)).isZero();
        assertThat(SpaceClients.runSchedule(space, "daily")).isTrue();

        space.schedule("daily", DAILY, Report::new);
        assertOnlyReport(0);
    }
}
