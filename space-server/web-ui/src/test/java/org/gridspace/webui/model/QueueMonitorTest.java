package org.gridspace.webui.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.gridspace.insight.Answer;
import org.gridspace.insight.QueueFigures;
import org.junit.jupiter.api.Test;

class QueueMonitorTest {
    private final OperationCounter counter = new OperationCounter();
    private final QueueMonitor monitor = new QueueMonitor(new ClientNameCache(), counter);

    private QueueSummary poll(long second, long written, long ready, long delayed, QueueFigures... queues) {
        long now = 1_000_000 + second * 1_000;
        var type = new Answer.TypeFigures(1, ready + delayed, delayed, 0, written, 9 * second, 0, delayed, 0);
        counter.update(new Answer.Figures(now, 1, written, 0, 0, 0, 0, 0, 0, 0, 0, List.of(type)), "");
        var state = new ClassState("shop.Order", List.of(type), List.of(queues));
        return monitor.summaries(List.of(state), now, 900_000).get(0);
    }

    private static QueueFigures readySince(long millis) {
        return new QueueFigures(1, 7, millis, 0, 0, List.of(), QueueFigures.Failure.NONE, QueueFigures.Failure.NONE);
    }

    @Test
    void backlog_thatShrinks_hasRatesAndAnEnd() {
        assertThat(poll(0, 1_000, 1_000, 0).in()).isEqualTo(-1);
        assertThat(poll(5, 1_050, 900, 0))
                .extracting(QueueSummary::in, QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(10.0, 30.0, 45_000L);
    }

    @Test
    void entries_thatAreTakenButReturnOrAreDelayed_haveNotLeft() {
        poll(0, 100, 100, 0);
        assertThat(poll(5, 100, 60, 40))
                .extracting(QueueSummary::out, QueueSummary::leftMillis)
                .containsExactly(0.0, -1L);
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
        assertThat(poll(0, 1, 1, 0, readySince(990_000)))
                .extracting(QueueSummary::oldestMillis, QueueSummary::oldestAtLeast)
                .containsExactly(10_000L, false);
        assertThat(poll(0, 1, 1, 0, readySince(0)))
                .extracting(QueueSummary::oldestMillis, QueueSummary::oldestAtLeast)
                .containsExactly(100_000L, true);
    }

    @Test
    void class_onAnEarlierRelease_hasOnlyCounts() {
        assertThat(poll(0, 5, 5, 0))
                .extracting(
                        QueueSummary::ready, QueueSummary::oldestMillis, QueueSummary::returns, QueueSummary::consumers)
                .containsExactly(5L, -1L, -1, null);
    }
}
