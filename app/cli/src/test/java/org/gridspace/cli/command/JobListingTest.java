package org.gridspace.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.UUID;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.job.JobCauses;
import org.gridspace.admin.job.JobInspector;
import org.gridspace.admin.job.JobSummary;
import org.gridspace.cli.outcome.CommandFailedException;
import org.gridspace.cli.outcome.ExitCode;
import org.junit.jupiter.api.Test;

class JobListingTest {
    private static JobSummary job(String id, String name, String state, long overMillis) {
        return job(id, name, state, 0, overMillis);
    }

    private static JobSummary job(String id, String name, String state, long forMillis, long overMillis) {
        return new JobSummary(
                UUID.fromString(id),
                name,
                "farm",
                "",
                state,
                forMillis,
                overMillis,
                0,
                0,
                0,
                0,
                0,
                0,
                null,
                null,
                "",
                -1,
                -1,
                -1,
                Finding.sanitized(JobCauses.RUNNING, "ok", "", "", ""),
                List.of());
    }

    private static final JobSummary RENDER = job("3f2a91c0-0000-4000-8000-000000000001", "render", JobSummary.OPEN, -1);
    private static final JobSummary TWIN = job("3f2a91c0-0000-4000-8000-000000000002", "twin", JobSummary.OPEN, -1);
    private static final JobSummary EARLIER =
            job("10000000-0000-4000-8000-000000000003", "report", JobSummary.OVER, 9_000);
    private static final JobSummary LATER =
            job("20000000-0000-4000-8000-000000000004", "report", JobSummary.OVER, 1_000);
    private static final JobSummary OLD_RENDER =
            job("30000000-0000-4000-8000-000000000005", "render", JobSummary.OVER, 5);

    private final JobListing jobs = new JobListing(List.of(RENDER, TWIN, EARLIER, LATER, OLD_RENDER));

    @Test
    void named_nameOrBeginningOfIdentity_findsTheJobThatIsMeant() {
        assertThat(jobs.named("render")).isEqualTo(RENDER);
        assertThat(jobs.named("report")).isEqualTo(LATER);
        assertThat(jobs.named("1")).isEqualTo(EARLIER);
        assertThat(jobs.named("10000000-0000-4000")).isEqualTo(EARLIER);
        assertThat(jobs.named(TWIN.job().toString().toUpperCase(java.util.Locale.ROOT)))
                .isEqualTo(TWIN);
    }

    @Test
    void named_likeTheBeginningOfAnIdentity_isTheOneOfThatName() {
        JobSummary over = job("40000000-0000-4000-8000-000000000006", "3f", JobSummary.OVER, 1_000);
        assertThat(new JobListing(List.of(RENDER, over)).named("3f")).isEqualTo(over);
    }

    @Test
    void named_jobThatWasLostLongAgo_givesWayToTheLatestOne() {
        JobSummary lost = job("50000000-0000-4000-8000-000000000007", "report", JobSummary.LOST, 20_000, -1);
        assertThat(new JobListing(List.of(lost, EARLIER, LATER)).named("report"))
                .isEqualTo(LATER);
    }

    @Test
    void named_byItsWholeLongName_isFoundThoughThatIsShownCut() {
        JobSummary job =
                job("60000000-0000-4000-8000-000000000008", JobInspector.shown("x".repeat(100)), JobSummary.OPEN, -1);
        assertThat(new JobListing(List.of(job)).named("x".repeat(100))).isEqualTo(job);
    }

    @Test
    void shortId_ofJobsThatBeginAlike_isLongerAndTellsThemApart() {
        assertThat(jobs.shortId(LATER)).isEqualTo("20000000");
        assertThat(jobs.shortId(TWIN)).startsWith("3f2a91c0").isNotEqualTo(jobs.shortId(RENDER));
        assertThat(jobs.named(jobs.shortId(TWIN))).isEqualTo(TWIN);
    }

    @Test
    void named_severalOrNone_saysSo() {
        assertThatThrownBy(() -> jobs.named("3f2a"))
                .hasMessageContaining("several jobs", jobs.shortId(RENDER))
                .hasMessageContaining(jobs.shortId(TWIN));
        assertThatThrownBy(() -> jobs.named("rendr"))
                .hasMessage("job 'rendr' not found; did you mean 'render'?")
                .isInstanceOfSatisfying(
                        CommandFailedException.class,
                        failed -> assertThat(failed.exitCode()).isEqualTo(ExitCode.FAILED));
    }
}
