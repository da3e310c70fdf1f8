package org.gridspace.worker.system.mapping;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests where the failed elements of a batch run again. */
@Timeout(180)
class MappingRetriesIT {
    @Test
    void toList_functionFailsOnOneOfTwoWorkers_retriesOnTheOther() throws Exception {
        try (TestGrid servers = TestGrid.start();
                WorkerNode first =
                        WorkerNode.start(TestGrid.config(servers.network()).withSlots(1));
                WorkerNode second =
                        WorkerNode.start(TestGrid.config(servers.network()).withSlots(1));
                Grid grid = servers.connect()) {
            assertThat(first.awaitRegistered(TestGrid.PATIENCE)).isTrue();
            assertThat(second.awaitRegistered(TestGrid.PATIENCE)).isTrue();
            try (GridExecutor pool =
                    grid.executor("retries", JobOptions.builder().retries(1).build())) {
                Supplier<UUID> process = pool.perProcess(UUID::randomUUID);
                Set<UUID> both = await().atMost(TestGrid.PATIENCE)
                        .until(() -> Set.copyOf(processes(pool, process, null)), seen -> seen.size() == 2);
                UUID faulty = both.iterator().next();

                assertThat(processes(pool, process, faulty)).hasSize(200).doesNotContain(faulty);
            }
        }
    }

    /** Returns the process of each element. The function fails in the given process. */
    private static List<UUID> processes(GridExecutor pool, Supplier<UUID> process, UUID faulty) {
        return pool.map(IntStream.range(0, 200).boxed(), n -> {
                    if (process.get().equals(faulty)) {
                        throw new IOException("this machine has a fault");
                    }
                    return process.get();
                })
                .batch(5)
                .toList();
    }
}
