package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProgressMeterTest {
    private final ProgressMeter meter = new ProgressMeter(0);
    private long nanos;

    /** Lets time pass and the workers return a result each. The first letter of a name is the worker's machine. */
    private int workersAfter(long seconds, String... workers) {
        nanos += seconds * 1_000_000_000;
        for (String worker : workers) {
            meter.recordWorker(worker, worker.substring(0, 1), nanos);
        }
        return meter.measure(0, -1, nanos).workers();
    }

    @Test
    void workers_restartedOnTheirMachines_countOnce() {
        assertThat(workersAfter(1, "a1", "b1", "b2")).isEqualTo(3);
        assertThat(workersAfter(5, "b1", "a2")).isEqualTo(3);
        assertThat(workersAfter(5, "b1", "b3", "a3")).isEqualTo(3);
    }

    @Test
    void workers_replacedOnAnotherMachine_countOnce() {
        workersAfter(1, "a1", "b1");
        assertThat(workersAfter(60, "a1", "c1")).isEqualTo(2);
    }

    @Test
    void workers_withLongTasks_allCount() {
        workersAfter(600, "a1");
        assertThat(workersAfter(300, "b1")).isEqualTo(2);
    }

    @Test
    void workers_takingTurnsOnOneMachine_bothCount() {
        workersAfter(10, "a1");
        workersAfter(10, "a2");
        assertThat(workersAfter(10, "a1")).isEqualTo(2);
        assertThat(workersAfter(10, "a2")).isEqualTo(2);
    }
}
