package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.gridspace.client.Query;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.TimingEntry;
import org.gridspace.job.TimingReport;
import org.junit.jupiter.api.Test;

class InProcessTimingTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void job_thatStaysOpenAfterAShortTask_hasTimingsAndDetails() throws Exception {
        try (Grid grid = Grid.inProcess();
                GridExecutor pool = grid.executor("timed")) {
            pool.submit(() -> 1).get();

            assertThat(grid.typedSpace().read(Query.like(TimingEntry.template(pool.jobId())), PATIENCE))
                    .flatMap(TimingReport::of)
                    .map(TimingReport::worker)
                    .contains("in-process");
            assertThat(grid.typedSpace().read(Query.like(JobDetailsEntry.template(pool.jobId())), PATIENCE))
                    .isPresent();
        }
    }
}
