package org.gridspace.viewer.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.insight.Answer;
import org.gridspace.job.JobNeeds;
import org.junit.jupiter.api.Test;

class WorkerRosterTest {
    private final WorkerRoster roster = new WorkerRoster();
    private final List<GridWorker> elm = List.of(worker(Map.of()));
    private long now = 1_000_000;

    private static GridWorker worker(Map<String, String> more) {
        var attributes = new HashMap<>(Map.of("machine", "elm", "pid", "17"));
        attributes.putAll(more);
        return GridWorker.of(
                new MemberInfo(MemberInfo.WORKER, "worker-17", UUID.randomUUID(), "10.0.0.1:17", attributes));
    }

    private Answer.Client session(boolean isConnected, long leftMillis) {
        return new Answer.Client(1, "worker 17 elm", "", isConnected, now + leftMillis, 1, 0, 0);
    }

    /** Lets time pass, and returns the state and cause of each worker. */
    private List<String> after(long millis, List<GridWorker> registered, Answer.Client... sessions) {
        now += millis;
        roster.update(registered, List.of(new SpaceSessions(List.of(sessions), true, now)), now);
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
                .matches(problem -> problem.says().contains("elm"));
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
            after(1, List.of(worker(Map.of())));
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
}
