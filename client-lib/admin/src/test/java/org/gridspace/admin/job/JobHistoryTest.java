package org.gridspace.admin.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.gridspace.admin.session.SpaceSessions;
import org.gridspace.admin.timeline.WorkCounts;
import org.gridspace.insight.Answer;
import org.junit.jupiter.api.Test;

class JobHistoryTest {
    private static final String MASTER = "Billing 17 elm";

    private final JobHistory history = new JobHistory();
    private long now = 1_000_000;

    private static JobStatus status(int returned) {
        return new JobStatus("bills", MASTER, 1, -1, false, 10_000, returned, 0, 0, 17, 0, null);
    }

    private static Answer.Client session(long number, String name, boolean isConnected) {
        return new Answer.Client(number, name, "", isConnected, Long.MAX_VALUE, 2, 0, 0);
    }

    private boolean isGoneWith(Answer.Client... clients) {
        now += 1_000;
        var sessions = new SpaceSessions(UUID.randomUUID(), List.of(clients), true, now);
        history.record(now, status(0), true, false, sessions.of(SpaceSessions.Process.of(MASTER)));
        return history.isMasterGone();
    }

    @Test
    void master_whoseConnectionBreaks_isGoneUntilItReconnects() {
        assertThat(isGoneWith(session(1, MASTER + " listeners-fail=1", true))).isFalse();
        assertThat(isGoneWith(session(1, MASTER, false))).isTrue();
        assertThat(isGoneWith(session(2, "", true))).isTrue();
        assertThat(isGoneWith(session(1, MASTER, false), session(3, MASTER, true)))
                .isFalse();
    }

    @Test
    void master_whomANewLeaderDoesNotKnowYet_isGoneOnlyWhenItsSessionHasExpired() {
        assertThat(isGoneWith(session(1, "", false))).isFalse();
        assertThat(isGoneWith(session(1, "", true))).isFalse();
        assertThat(isGoneWith(session(2, "worker 18 elm", true))).isTrue();
    }

    @Test
    void job_whoseEntryHasExpiredDuringARestart_isLostOnlyIfItsMasterDoesNotReturn() {
        history.record(now, status(0), true, false, SpaceSessions.Presence.CONNECTED);
        long restart = now + 60_000;

        history.record(restart + 5_000, status(0), false, false, SpaceSessions.Presence.UNKNOWN);
        assertThat(history.mayBeOpen(restart)).isTrue();
        assertThat(history.mayBeOpen(now - 1)).as("without a restart").isFalse();

        history.record(restart + 16_000, status(0), false, false, SpaceSessions.Presence.UNKNOWN);
        assertThat(history.mayBeOpen(restart)).isFalse();
    }

    @Test
    void leftMillis_thatHasPassedWithoutProgress_isUnknown() {
        var status = new JobStatus("bills", MASTER, 1, -1, false, 400, 397, 0, 0, 17, now - 20_000, null);
        history.record(now, status, true, true, SpaceSessions.Presence.CONNECTED);
        assertThat(history.leftMillis(status, 30_000)).isEqualTo(-1);
    }

    @Test
    void leftMillis_followsTheRecentRate() {
        int returned = 0;
        for (int second = 0; second < 200; second++) {
            returned += second < 100 ? 1 : 10;
            now += 1_000;
            history.record(now, status(returned), true, true, SpaceSessions.Presence.CONNECTED);
        }
        assertThat(history.leftMillis(status(returned), 200_000)).isEqualTo((10_000 - returned) * 100L);
    }

    @Test
    void leftMillis_ofAMapping_countsItsElements() {
        for (boolean isKnown : List.of(true, false)) {
            var elements = new WorkCounts(WorkCounts.ELEMENTS, 77_000, isKnown, 7_000, 0, 0, 0);
            var status = new JobStatus("map", MASTER, 1, -1, false, 445, 426, 0, 0, 17, now, elements);
            history.record(now, status, true, true, SpaceSessions.Presence.CONNECTED);

            assertThat(history.leftMillis(status, 60_000)).isEqualTo(isKnown ? 600_000 : -1);
        }
    }
}
