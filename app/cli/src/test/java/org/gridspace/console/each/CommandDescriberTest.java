package org.gridspace.console.each;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.gridspace.client.Query;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.naming.JobNames;
import org.gridspace.job.ElementCountEntry;
import org.gridspace.job.JobDetails;
import org.gridspace.job.JobDetailsEntry;
import org.gridspace.job.StatusEntry;
import org.junit.jupiter.api.Test;

class CommandDescriberTest {
    private static final ShellCommand.Settings ONCE = new ShellCommand.Settings(1, 0, Map.of());

    private static CommandTask task(int number, String line) {
        return new CommandTask(new ShellCommand(number, line, null, null, ONCE), OutputMode.GROUPED, true);
    }

    private static String causeOf(ShellCommand.Result result) {
        var done = new CommandTask.Done(new CommandTask.Run(0, 1), result);
        return new CommandDescriber(0).failureIn(done).cause();
    }

    private static <T> List<T> contents(Grid grid, T template) {
        try (var all = grid.typedSpace().contents(Query.like(template))) {
            return all.toList();
        }
    }

    @Test
    void command_exitsWithAnError_isAFailureOfTheJobAndStillAResult() {
        String failing = "seq 9999; echo broken >&2; exit 3";
        List<CommandTask> commands = List.of(task(1, "true"), task(2, failing));
        try (Grid grid = Grid.inProcess();
                GridExecutor pool = grid.executor("each")) {
            CommandDescriber.install(pool, 0);

            assertThat(pool.map(commands, task -> task.run(new CommandTask.Neighbors()))
                            .batch(1)
                            .toList())
                    .extracting(done -> done.result().exitCode())
                    .containsExactly(0, 3);
            await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
                List<JobDetailsEntry> entries = contents(grid, JobDetailsEntry.template(pool.jobId()));
                assertThat(entries.stream().flatMap(entry -> JobNames.of(entry).stream()))
                        .anyMatch(names -> names.ofCause(0).equals(List.of("command 2 (" + failing + ")"))
                                && names.failedTasks().equals(Set.of(1)));
                assertThat(entries.stream()
                                .flatMap(entry -> JobDetails.of(entry).stream())
                                .flatMap(details -> details.failures().stream()))
                        .anyMatch(cause -> cause.className().equals("exit code 3")
                                && cause.stackTrace().endsWith("9999\nbroken\n"));
                assertThat(contents(grid, new ElementCountEntry()))
                        .anyMatch(counts -> counts.returned == 1 && counts.failed == 1);
                assertThat(contents(grid, StatusEntry.template(pool.jobId()))).anyMatch(status -> status.failed == 1);
            });
        }
    }

    @Test
    void failureIn_timeoutOrMissingOutput_isAFailure() {
        var timedOut = new ShellCommand.Result(ShellCommand.TIMED_OUT, 0, 0, null, null, List.of(), List.of(), false);
        var missing = new ShellCommand.Result(0, 0, 0, null, null, Collections.singletonList(null), List.of(), false);

        assertThat(causeOf(timedOut)).isEqualTo("timeout");
        assertThat(causeOf(missing)).isEqualTo("missing output file");
    }
}
