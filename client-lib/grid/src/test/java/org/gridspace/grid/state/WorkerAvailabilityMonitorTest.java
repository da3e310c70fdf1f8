package org.gridspace.grid.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.grid.space.WorkerDirectory;
import org.junit.jupiter.api.Test;

class WorkerAvailabilityMonitorTest {
    private static final int WORKERS = 1_000;
    private static final int SAMPLE = WorkerDirectory.SAMPLE.limit();

    private int fetched;

    /** Returns a directory that counts the workers that are fetched from it. */
    private WorkerDirectory directory() {
        List<MemberInfo> all = IntStream.range(0, WORKERS)
                .mapToObj(i -> new MemberInfo(MemberInfo.WORKER, "worker" + i, new UUID(0, i), "here:" + i, Map.of()))
                .toList();
        return query -> {
            List<MemberInfo> result = WorkerDirectory.of(() -> all).workers(query);
            fetched += result.size();
            return result;
        };
    }

    @Test
    void hasWorker_afterASampleHasAnsweredAnotherQuestion_findsTheOnlySuitableWorker() {
        var monitor = new WorkerAvailabilityMonitor(directory(), false);
        assertThat(monitor.hasWorker(worker -> true)).isTrue();
        assertThat(fetched).isEqualTo(SAMPLE);

        assertThat(monitor.hasWorker(worker -> worker.name().equals("worker999")))
                .isTrue();
        assertThat(monitor.hasWorker(worker -> false)).isFalse();
    }
}
