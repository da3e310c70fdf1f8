package org.gridspace.grid;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.job.TaskQueues;
import org.junit.jupiter.api.Test;

class WorkerAvailabilityMonitorTest {
    private static final int WORKERS = 1_000;
    private static final int SAMPLE = WorkerDirectory.SAMPLE.limit();

    private int fetched;

    /** Returns a directory in which only the workers from the given number on run the current release. */
    private WorkerDirectory directory(int firstCurrent) {
        List<MemberInfo> all = IntStream.range(0, WORKERS)
                .mapToObj(i -> new MemberInfo(
                        MemberInfo.WORKER,
                        "worker" + i,
                        new UUID(0, i),
                        "here:" + i,
                        i >= firstCurrent ? Map.of(TaskQueues.ATTRIBUTE, "1") : Map.of()))
                .toList();
        return query -> {
            List<MemberInfo> result = WorkerDirectory.of(() -> all).workers(query);
            fetched += result.size();
            return result;
        };
    }

    private boolean hadOnlyOldWorkers(int firstCurrent) {
        WorkerDirectory directory = directory(firstCurrent);
        var monitor = new WorkerAvailabilityMonitor(directory, "ann", false);
        monitor.checkReleases(directory);
        return monitor.hadOnlyOldWorkers();
    }

    @Test
    void connecting_toALargeGrid_fetchesOnlyASample() {
        assertThat(hadOnlyOldWorkers(0)).isFalse();
        assertThat(fetched).isEqualTo(SAMPLE);
    }

    @Test
    void connecting_withOneCurrentWorkerOutsideTheSample_doesNotConcludeThatAllAreOld() {
        assertThat(hadOnlyOldWorkers(WORKERS - 1)).isFalse();
        assertThat(hadOnlyOldWorkers(WORKERS)).isTrue();
    }

    @Test
    void hasWorker_afterASampleHasAnsweredAnotherQuestion_findsTheOnlySuitableWorker() {
        var monitor = new WorkerAvailabilityMonitor(directory(0), "ann", false);
        assertThat(monitor.hasWorker(worker -> true)).isTrue();
        assertThat(fetched).isEqualTo(SAMPLE);

        assertThat(monitor.hasWorker(worker -> worker.name().equals("worker999")))
                .isTrue();
        assertThat(monitor.hasWorker(worker -> false)).isFalse();
    }
}
