package org.gridspace.worker.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TaskLeasePolicyTest {
    private long nanos;
    private final TaskLeasePolicy leasePolicy = new TaskLeasePolicy(10_000, true, () -> nanos);

    @Test
    void after_aTaskThatHasRunLong_growsToTheLongest() {
        assertThat(List.of(leasePolicy.leaseForAge(0), leasePolicy.leaseForAge(6_000), leasePolicy.leaseForAge(60_000)))
                .containsExactly(750L, 3_000L, 10_000L);
        assertThat(TaskLeasePolicy.of(2_000).leaseForAge(0)).isEqualTo(2_000);
    }

    @Test
    void lost_againAndAgain_doublesOnceForEachCauseUntilThingsAreCalm() {
        leasePolicy.lost();
        leasePolicy.lost();
        assertThat(leasePolicy.leaseForAge(0)).isEqualTo(1_500);
        nanos += TimeUnit.SECONDS.toNanos(2);
        leasePolicy.lost();
        leasePolicy.recover();
        assertThat(leasePolicy.leaseForAge(0)).isEqualTo(3_000);
        nanos += TimeUnit.SECONDS.toNanos(31);
        leasePolicy.recover();
        assertThat(leasePolicy.leaseForAge(0)).isEqualTo(1_500);
    }
}
