package org.gridspace.local.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.gridspace.local.launch.ScalingPolicy.Demand;
import org.gridspace.local.launch.ScalingPolicy.Stage;
import org.junit.jupiter.api.Test;

class ScalingPolicyTest {
    private static final ScalingPolicy POLICY = new ScalingPolicy(0, 10, 60_000);
    private static final Worker BUSY = new Worker(Stage.READY, 0);
    private static final Worker IDLE = new Worker(Stage.READY, 60_000);
    private static final Worker STARTING = new Worker(Stage.STARTING, 0);
    private static final Worker LEAVING = new Worker(Stage.LEAVING, 0);

    private record Worker(Stage stage, long idleMillis) implements ScalingPolicy.Worker {}

    @Test
    void withoutWorkers_oneStartsAsSoonAsATaskWaits() {
        assertThat(POLICY.toStart(List.of(), new Demand(0, 99_000), 0)).isZero();
        assertThat(POLICY.toStart(List.of(), new Demand(1_024, 0), 0)).isEqualTo(1);
    }

    @Test
    void tasksThatKeepWaiting_doubleTheGroupUpToTheMaximum() {
        assertThat(POLICY.toStart(Collections.nCopies(3, BUSY), new Demand(1_024, 1_999), 4))
                .isZero();
        assertThat(POLICY.toStart(Collections.nCopies(3, BUSY), new Demand(1_024, 2_000), 4))
                .isEqualTo(3);
        assertThat(POLICY.toStart(Collections.nCopies(8, BUSY), new Demand(1_024, 2_000), 4))
                .isEqualTo(2);
    }

    @Test
    void workersThatAreStarting_countForTheWaitingTasks() {
        assertThat(POLICY.toStart(List.of(BUSY, BUSY, STARTING), new Demand(32, 9_000), 32))
                .isZero();
        assertThat(POLICY.toStart(List.of(STARTING), new Demand(1_024, 9_000), 0))
                .isZero();
    }

    @Test
    void leavingWorker_isReplacedOnlyWithinTheMaximum() {
        assertThat(new ScalingPolicy(1, 1, 1).toStart(List.of(LEAVING), new Demand(0, 0), 1))
                .isZero();
        assertThat(new ScalingPolicy(1, 2, 1).toStart(List.of(LEAVING), new Demand(0, 0), 1))
                .isEqualTo(1);
    }

    @Test
    void stalledWorker_leavesItsPlaceToAnother() {
        var one = new ScalingPolicy(1, 1, 60_000);

        assertThat(one.toStart(List.of(new Worker(Stage.STALLED, 0)), new Demand(0, 0), 0))
                .isEqualTo(1);
        assertThat(one.toRetire(List.of(BUSY, STARTING), new Demand(8, 0))).containsExactly(STARTING);
    }

    @Test
    void idleWorkers_retireOnlyWhileNothingWaits() {
        List<Worker> workers = List.of(IDLE, BUSY, new Worker(Stage.READY, 59_999), STARTING, LEAVING);

        assertThat(POLICY.toRetire(workers, new Demand(1, 99_000))).isEmpty();
        assertThat(POLICY.toRetire(workers, new Demand(0, 0))).containsExactly(IDLE);
    }

    @Test
    void minimum_staysAndPrefersWorkersThatAreReady() {
        assertThat(new ScalingPolicy(1, 9, 60_000).toRetire(List.of(IDLE, STARTING, LEAVING), new Demand(0, 60_000)))
                .containsExactly(STARTING);
    }
}
