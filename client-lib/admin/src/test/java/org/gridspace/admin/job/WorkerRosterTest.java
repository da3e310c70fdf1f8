package org.gridspace.admin.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.admin.grid.GridProblems;
import org.gridspace.admin.session.SpaceSessions;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.insight.Answer;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.Owner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerRosterTest {
    private final WorkerRoster roster = new WorkerRoster();
    private final List<GridWorker> elm = List.of(worker(Map.of()));
    private UUID space = UUID.randomUUID();
    private long now = 1_000_000;

    private static GridWorker worker(Map<String, String> more) {
        var attributes = new HashMap<>(Map.of("machine", "elm", "pid", "17"));
        attributes.putAll(more);
        String address = attributes.getOrDefault("host", "10.0.0.1") + ":" + attributes.get("pid");
        return GridWorker.of(new MemberInfo(MemberInfo.WORKER, "worker", UUID.randomUUID(), address, attributes));
    }

    private Answer.Client session(boolean isConnected, long leftMillis) {
        return new Answer.Client(1, "worker 17 elm", "", isConnected, now + leftMillis, 1, 0, 0);
    }

    /** Lets time pass, and returns the state and cause of each worker. */
    private List<String> after(long millis, List<GridWorker> registered, Answer.Client... sessions) {
        now += millis;
        roster.update(registered, List.of(new SpaceSessions(space, List.of(sessions), true, now)), now);
        return roster.summaries(List.of(), true, now).stream()
                .map(worker -> (worker.state() + " " + worker.cause()).strip())
                .toList();
    }

    @Test
    void killedWorker_isSilentWhileStillRegistered_andIsKeptForADay() {
        assertThat(after(0, elm, session(true, 30_000))).containsExactly("idle");
        assertThat(after(1_000, elm, session(false, 28_000))).containsExactly("gone silent");
        assertThat(GridProblems.ofWorkers(roster.summaries(List.of(), true, now), true))
                .singleElement()
                .matches(problem -> problem.title().contains("elm"));
        assertThat(after(60_000, List.of())).containsExactly("gone silent");
        assertThat(after(WorkerRoster.GONE_KEPT_MILLIS, List.of())).isEmpty();
    }

    @Test
    void workerThatClosesItsSession_hasLeft() {
        after(0, elm, session(true, 30_000));
        assertThat(after(10_000, List.of())).containsExactly("gone left");
        assertThat(GridProblems.ofWorkers(roster.summaries(List.of(), true, now), true))
                .isEmpty();
    }

    @Test
    void workerThatLeftASpaceLongBeforeItVanished_hasNoCause() {
        after(0, elm, session(true, 30_000));
        assertThat(after(1_000, elm)).containsExactly("idle");
        after(60_000, elm);
        assertThat(after(1_000, List.of())).containsExactly("gone unknown");
    }

    @Test
    void workerThatStaysRegisteredAfterALostConnection_isPresentAgain() {
        after(0, elm, session(true, 30_000));
        assertThat(after(1_000, elm, session(false, 28_000))).containsExactly("gone silent");
        assertThat(after(60_000, elm)).containsExactly("idle");
    }

    @Test
    void workerWhoseSessionExpires_isSilent() {
        after(0, elm, session(true, 500));
        assertThat(after(1_000, List.of())).containsExactly("gone silent");
    }

    @Test
    void workerThatVanishesUnobserved_hasNoCause() {
        after(0, elm, session(true, 30_000));
        assertThat(after(120_000, List.of())).containsExactly("gone unknown");
        assertThat(after(1_000, elm, session(true, 30_000))).containsExactly("idle");
    }

    @Test
    void goneWorkers_areBounded() {
        for (int i = 0; i < 2 * WorkerRoster.MAX_GONE; i++) {
            after(1, List.of(worker(Map.of("machine", "elm" + i))));
        }
        assertThat(after(1, List.of())).hasSize(WorkerRoster.MAX_GONE);
    }

    @Test
    void pausedWorker_hasItsCauseAndABoundedReason() {
        String reason = "\033[2J" + "x".repeat(100_000);
        GridWorker faulty = worker(Map.of(JobNeeds.RESTING, reason, JobNeeds.RESTING_CAUSE, JobNeeds.FAULT));
        assertThat(after(0, List.of(faulty))).containsExactly("paused fault");
        assertThat(roster.summaries(List.of(), true, now).get(0).says())
                .hasSizeLessThan(1_000)
                .doesNotContain("\033");
    }

    private WorkerSummary only() {
        return assertThat(roster.summaries(List.of(), true, now))
                .singleElement()
                .actual();
    }

    @Test
    void workerWithoutPower_whoseOwnSpaceFailsWithIt_isNotSaidToHaveLeft() {
        after(0, elm, session(true, 30_000));
        after(1_000, elm, session(true, 30_000));
        space = UUID.randomUUID(); // only another space answers, which the worker has never served
        after(14_000, elm);
        assertThat(after(1_000, List.of())).containsExactly("gone unknown");
    }

    @Test
    void workerWithoutPower_whoseConnectionStaysOpen_isSilent() {
        after(0, elm, session(true, 30_000));
        after(10_000, elm, session(true, 20_000));
        assertThat(after(10_000, List.of(), session(true, 10_000))).containsExactly("gone unknown");
        assertThat(after(10_000, List.of())).containsExactly("gone silent");
    }

    @Test
    void workerThatStopsTogetherWithItsSpace_hasLeft() {
        after(0, elm, session(true, 21_000));
        after(1_000, elm, session(true, 30_000));
        space = UUID.randomUUID();
        assertThat(after(8_000, List.of())).containsExactly("gone left");
    }

    @ParameterizedTest
    @CsvSource({"18, 10.0.0.1", "17, 10.0.0.1", "18, 10.0.0.2"})
    void restartedWorker_hasOneRow(String pid, String host) {
        after(0, elm, session(true, 30_000));
        after(1_000, elm, session(false, 29_000));
        GridWorker next = worker(Map.of("pid", pid, "host", host));
        assertThat(after(5_000, List.of(elm.get(0), next), session(false, 24_000)))
                .hasSize(1);
        assertThat(after(30_000, List.of(next))).containsExactly("idle");
        assertThat(only().id()).isEqualTo(next.id());
    }

    @Test
    void restartedNode_whoseOldRegistrationLingers_hasOneRowAtOnce() {
        GridWorker old = worker(Map.of(JobNeeds.NODE, "7 1000"));
        GridWorker next = worker(Map.of(JobNeeds.NODE, "7 2000", "pid", "18"));
        GridWorker third = worker(Map.of(JobNeeds.NODE, "7 3000", "pid", "19"));
        after(0, List.of(third, old, next));
        assertThat(only().id()).isEqualTo(third.id());
    }

    @Test
    void workersThatRunSideBySide_keepTheirRows() {
        GridWorker second = worker(Map.of("pid", "18"));
        after(0, elm);
        assertThat(after(1_000, List.of(elm.get(0), second))).containsExactly("idle", "idle");
        after(60_000, List.of(elm.get(0), second));
        assertThat(after(1_000, List.of(second))).containsExactly("idle", "gone unknown");
    }

    @Test
    void twoNodesOfOneMachine_keepTheirRows() {
        GridWorker second = worker(Map.of(JobNeeds.NODE, "77 2000", "pid", "18"));
        assertThat(after(0, List.of(worker(Map.of(JobNeeds.NODE, "7 1000")), second)))
                .hasSize(2);
    }

    @Test
    void malformedNodeAttribute_hidesNoOtherWorker() {
        GridWorker first = worker(Map.of(JobNeeds.NODE, "7 1000"));
        after(0, List.of(first));

        assertThat(after(1_000, List.of(first, worker(Map.of(JobNeeds.NODE, "z", "pid", "18")))))
                .hasSize(2);
    }

    @Test
    void newWorker_replacesOnlyOneWorker_andNoneOfAnotherOwner() {
        after(0, List.of(elm.get(0), worker(Map.of("pid", "18"))));
        List<GridWorker> later =
                List.of(worker(Map.of("pid", "19")), worker(Map.of("pid", "20", Owner.ATTRIBUTE, "eve eve")));
        assertThat(after(1_000, later)).containsExactly("idle", "idle", "gone unknown");
        assertThat(after(1_000, later)).hasSize(3);
    }

    @Test
    void worker_whileASpaceDoesNotAnswer_isNotCalledIdle() {
        after(0, elm);
        assertThat(roster.summaries(List.of(), false, now).get(0).state()).isEqualTo(WorkerSummary.UNKNOWN);
    }

    @Test
    void presentWorker_hasItsAddressProcessAndLoad() {
        after(0, List.of(worker(Map.of(JobNeeds.LOAD, "35% of 8 cores, 5200/16000 MB"))));
        assertThat(List.of(only().address(), only().process())).containsExactly("10.0.0.1:17", "17");
        assertThat(only().load()).isEqualTo(new WorkerSummary.Load(35, 8, 5_200_000_000L, 16_000_000_000L));
        after(1_000, List.of());
        assertThat(only().load()).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<img>",
                "101% of 8 cores, 1/2 MB",
                "-1% of 8 cores, 1/2 MB",
                "1% of 0 cores, 1/2 MB",
                "1% of 8 cores, 3/2 MB",
                "1% of 8 cores, 0/0 MB",
                "1% of 8 cores, 1/99999999999999999999 MB"
            })
    void impossibleLoad_isNotShown(String claim) {
        after(0, List.of(worker(Map.of(JobNeeds.LOAD, claim))));
        assertThat(only().load()).isNull();
    }
}
