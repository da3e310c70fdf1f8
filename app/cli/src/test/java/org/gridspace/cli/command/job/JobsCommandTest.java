package org.gridspace.cli.command.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.UUID;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.JobCauses;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.admin.timeline.ResidentList;
import org.gridspace.admin.timeline.WorkCounts;
import org.gridspace.cli.command.JobListing;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JobsCommandTest {
    /** Returns the cells from DONE on, for a job of 576 tasks. */
    private static List<String> row(
            String state, int returned, int running, int cancelled, @Nullable WorkCounts elements) {
        var verdict = Finding.sanitized(JobCauses.RUNNING, "ok", "", "", "");
        List<JobSummary> jobs = List.of(new JobSummary(
                UUID.randomUUID(),
                "job",
                "farm",
                "pike",
                state,
                0,
                0,
                576,
                returned,
                running,
                0,
                0,
                cancelled,
                elements,
                null,
                "",
                -1,
                -1,
                -1,
                verdict,
                List.of()));
        var text = new StringWriter();
        JobsCommand.table(jobs, new JobListing(jobs)).print(new PrintWriter(text));
        List<String> cells = List.of(text.toString().lines().toList().get(1).split(" {2,}"));
        return cells.subList(4, cells.size());
    }

    @Test
    void print_residents_hasARowForEachAndTheNotes() {
        var resident = new ResidentList.Resident("resident 7", "1a", "elm", "on elm, worker 1a", 1_200, 2);
        var text = new StringWriter();
        JobsCommand.print(
                new ResidentList(60, List.of(resident), List.of("Some are left out.")), new PrintWriter(text));

        assertThat(text.toString().lines().skip(1).map(line -> line.replaceAll(" {2,}", "|")))
                .containsExactly("resident 7|on elm, worker 1a|1,200|2", "Some are left out.");
    }

    @Test
    void table_allTasksReturned_needsNoProgress() {
        assertThat(row(JobSummary.OVER, 576, 0, 0, null)).containsExactly("576", "0", "0", "0", "pike");
    }

    @Test
    void table_cancelledTasks_areNamed() {
        assertThat(row(JobSummary.OVER, 573, 0, 3, null)).endsWith("573 of 576 tasks, 3 cancelled");
    }

    @Test
    void table_programHasExited_namesTheUnfinishedTasks() {
        assertThat(row(JobSummary.OVER, 70, 0, 0, null)).startsWith("70").endsWith("70 of 576 tasks, 506 unfinished");
    }

    @Test
    void table_mapping_countsTasksInTheColumnsAndElementsInTheText() {
        var elements = new WorkCounts(WorkCounts.ELEMENTS, 900, true, 800, 1, 9, 0);
        assertThat(row(JobSummary.OPEN, 70, 2, 0, elements))
                .containsExactly("70", "2", "0", "0", "pike", "800 of 900 elements, 1 failed, 9 cancelled");
    }
}
