package org.gridspace.server.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class HistoryBudgetTest {
    @Test
    void totalBytes_byDefault_isTwoPercentOfTheHeapAndAtMost64MiB() {
        assertThat(HistoryBudget.totalBytes("", 100_000_000)).isEqualTo(2_000_000);
        assertThat(HistoryBudget.totalBytes("", Long.MAX_VALUE)).isEqualTo(64 << 20);
    }

    @Test
    void totalBytes_withASetting_isThatSize() {
        assertThat(HistoryBudget.totalBytes("0", 100_000_000)).isZero();
        assertThat(HistoryBudget.totalBytes("8m", 100_000_000)).isEqualTo(8 << 20);
        assertThatThrownBy(() -> HistoryBudget.totalBytes("much", 1))
                .hasMessageContainingAll("gridspace.history", "much");
    }

    @Test
    void limitBytes_ofSeveralReplicas_isAnEqualShare() {
        var users = new AtomicInteger();
        var one = new HistoryBudget(1000, users);
        var other = new HistoryBudget(1000, users);

        assertThat(one.limitBytes()).isEqualTo(1000);
        assertThat(other.limitBytes()).isEqualTo(500);
        assertThat(one.limitBytes()).isEqualTo(500);
        other.release();
        assertThat(one.limitBytes()).isEqualTo(1000);
    }
}
