package org.gridspace.cli.system.scheduling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.cli.system.Launched;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.keys.Role;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the lasting record of a liar in a secured grid, from its votes to the commands that show and clear it. */
class OwnerRecordIT {
    private Path jo;

    @Test
    void liar_outvotedInTwoRuns_isShownAsExcludedUntilItIsForgotten(@TempDir Path folder) throws Exception {
        var secured = new SecuredGrid("records", folder);
        try {
            jo = secured.issue("jo", Role.USER);
            Grid grid = secured.connect(jo);
            var liar = new PlayedLender(secured, "liar");
            List<PlayedLender> honest = List.of(new PlayedLender(secured, "ann"), new PlayedLender(secured, "bob"));

            run(grid, 3, liar, honest);
            assertThat(command("workers"))
                    .anyMatch(line -> line.matches("liar +0 +3 +no"))
                    .anyMatch(line -> line.matches("ann +3 +0 +no"))
                    .anyMatch(line -> line.contains("liar was excluded from a run of the job search"));

            run(grid, 1, liar, honest);
            assertThat(command("shares")).anyMatch(line -> line.matches("liar +0 +4 +yes"));
            assertThat(records("workers").get(2).get("excluded").asBoolean()).isTrue();

            command("shares forget liar");
            assertThat(records("shares").findValuesAsText("owner")).containsExactly("ann", "bob");
        } finally {
            secured.close();
        }
    }

    /** Lets the liar answer each task first. */
    private static void run(Grid grid, int tasks, PlayedLender liar, List<PlayedLender> honest) throws Exception {
        try (GridExecutor pool =
                grid.executor("search", JobOptions.builder().quorum(2).build())) {
            List<GridFuture<Integer>> all = new ArrayList<>();
            for (int i = 0; i < tasks; i++) {
                all.add(pool.submit(() -> 25));
            }
            var lies = new AtomicInteger();
            await().atMost(SecuredGrid.TIMEOUT).until(() -> {
                liar.work(_ -> lies.incrementAndGet());
                return lies.get() == tasks;
            });
            await().atMost(SecuredGrid.TIMEOUT).until(() -> {
                for (PlayedLender lender : honest) {
                    if (!all.stream().allMatch(GridFuture::isDone)) {
                        lender.work(_ -> 25);
                    }
                }
                return all.stream().allMatch(GridFuture::isDone);
            });
            assertThat(all).allMatch(task -> task.resultNow() == 25);
        }
    }

    private JsonNode records(String command) throws Exception {
        return new ObjectMapper()
                .readTree(String.join("\n", command(command + " --json")))
                .get("records");
    }

    private List<String> command(String line) throws Exception {
        try (Launched launched = Launched.asMember(jo, List.of(), line.split(" "))) {
            assertThat(launched.awaitExit(Launched.LONGEST))
                    .as("%s", launched.err())
                    .isZero();
            return launched.out();
        }
    }
}
