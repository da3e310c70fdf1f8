package org.gridspace.cli.system.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.keys.Role;
import org.gridspace.task.GridCallable;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the masters and workers of two secured grids in this process, which has no default credentials. */
@Timeout(300)
class SeveralMembersIT {
    private static final JobOptions TRUSTED =
            JobOptions.builder().trustedWorkersOnly().build();

    private SecuredGrid lab;
    private SecuredGrid office;

    private record Square(int number) implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return number * number;
        }
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        lab = new SecuredGrid("lab", folder);
        office = new SecuredGrid("office", folder);
    }

    @AfterEach
    void stop() throws Exception {
        lab.close();
        office.close();
    }

    @Test
    void jobs_inTwoGrids_runOnTheTrustedWorkerOfTheirOwnGrid() throws Exception {
        try (WorkerNode labs = lab.worker("jos-server", "jo");
                WorkerNode offices = office.worker("jos-server", "jo");
                GridExecutor first =
                        lab.connect(lab.issue("jo-laptop", Role.USER, "jo")).executor("first", TRUSTED);
                GridExecutor second = office.connect(office.issue("jo-laptop", Role.USER, "jo"))
                        .executor("second", TRUSTED)) {
            List<Future<Integer>> results =
                    List.of(first.submit(new Square(2)), second.submit(new Square(3)), second.submit(new Square(4)));

            await().atMost(SecuredGrid.TIMEOUT).until(() -> results.stream().allMatch(Future::isDone));
            assertThat(results).extracting(Future::get).containsExactly(4, 9, 16);
            await().atMost(SecuredGrid.TIMEOUT)
                    .until(() -> labs.stats().done() == 1 && offices.stats().done() == 2);
        }
    }
}
