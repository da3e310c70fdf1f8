package org.gridspace.cli.system.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.keys.Role;
import org.gridspace.task.GridCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which signed results a master counts toward a quorum, in a secured grid whose lenders the test plays. */
class QuorumAttestationIT {
    private record Square(int number) implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return number * number;
        }
    }

    /** Changes a lender's first task, so that its result is signed for another task than the assigned one. */
    private static int answer(QueuedTaskEntry task, boolean isFirst) {
        if (isFirst) {
            task.task[task.task.length - 1]++;
        }
        return isFirst ? 9 : 25;
    }

    @Test
    void results_thatTwoOwnersSignedForASubstitutedTask_doNotCount(@TempDir Path folder) throws Exception {
        var secured = new SecuredGrid("quorum", folder);
        try {
            Grid grid = secured.connect(secured.issue("jo", Role.USER));
            GridExecutor pool = grid.executor(
                    "quorum", JobOptions.builder().quorum(2).checkAll().build());
            GridFuture<Integer> square = pool.submit(new Square(5));
            List<PlayedLender> lenders =
                    List.of(new PlayedLender(secured, "attic"), new PlayedLender(secured, "cellar"));
            Set<PlayedLender> answered = new HashSet<>();

            await().atMost(SecuredGrid.TIMEOUT).until(() -> {
                for (PlayedLender lender : lenders) {
                    lender.work(task -> answer(task, answered.add(lender)));
                }
                return square.isDone();
            });

            assertThat(square.get()).as("%s", square.history()).isEqualTo(25);
        } finally {
            secured.close();
        }
    }
}
