package org.gridspace.admin.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import net.jini.core.entry.Entry;
import org.gridspace.admin.entry.EntryBrowser;
import org.gridspace.admin.finding.Finding;
import org.gridspace.admin.session.ConsolePermissions;
import org.gridspace.admin.space.SingleSpaceDirectory;
import org.gridspace.admin.space.SpacePoller;
import org.gridspace.admin.wait.WaitDiagnosis;
import org.gridspace.client.SpaceClient;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.Owner;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.TaskQueues;
import org.gridspace.keys.Identity;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the diagnosis of why a master's tasks have not returned results. */
class TaskWaitAnalyzerTest {
    private static final long HOUR = 3_600_000;
    private static final UUID JOB = UUID.fromString("00000000-0000-0001-0000-000000000002");
    private SpaceServer server;
    private SpaceClient master;

    @BeforeEach
    void startJob() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("farm", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        master = SpaceClient.connect(server.address());
        var job = new JobSpecEntry();
        job.job = JOB;
        job.name = "render";
        write(job);
        for (int i = 0; i < 3; i++) {
            QueuedTaskEntry task = QueuedTaskEntry.template(JOB, i);
            task.owner = "ada";
            task.demand(SandboxDemand.OS);
            write(task);
        }
        master.take(ResultEntry.template(JOB), HOUR);
    }

    @AfterEach
    void end() {
        master.close();
        server.close();
    }

    private void write(Entry entry) throws Exception {
        master.write(entry, HOUR).get(30, TimeUnit.SECONDS);
    }

    private static GridWorker worker(String level, String accepts) {
        return GridWorker.of(
                "elm:17",
                Map.of(
                        "slots",
                        "2",
                        "sandbox",
                        level,
                        "accepts",
                        accepts,
                        "owner",
                        "ken",
                        "missing",
                        "bubblewrap",
                        TaskQueues.ATTRIBUTE,
                        TaskQueues.VERSION));
    }

    private WaitDiagnosis why(GridWorker... workers) throws Exception {
        try (var sight = new SpacePoller(
                "farm", new SingleSpaceDirectory(server.address(), Identity.ANONYMOUS, () -> List.of(workers)))) {
            var entries = new EntryBrowser(sight);
            var job = new EntryBrowser.FieldCondition("job", "is", "uuid", JOB.toString());
            return entries.filter(ResultEntry.class.getName(), List.of(job))
                    .thenCompose(filter -> SpacePoller.startQuery(
                            () -> sight.diagnose(filter, true, ConsolePermissions.AS_THIS_PROCESS)))
                    .get(30, TimeUnit.SECONDS);
        }
    }

    @Test
    void gridWithoutWorkers_isNamed() throws Exception {
        WaitDiagnosis verdict = why();
        assertThat(verdict.finding().title())
                .isEqualTo("3 tasks of the job “render” are waiting, and the grid has no worker.");
        assertThat(verdict.finding().level()).isEqualTo(Finding.BAD);
    }

    @Test
    void weakSandboxes_areNamedWithWhatIsMissing() throws Exception {
        WaitDiagnosis verdict = why(worker("jvm", "all"));
        assertThat(verdict.finding().title()).contains("sandbox level os", "the grid has none");
        assertThat(verdict.finding().more()).contains("on elm has sandbox level jvm", "bubblewrap");
        assertThat(verdict.finding().level()).isEqualTo(Finding.BAD);
    }

    @Test
    void workersOfOthers_areNamed() throws Exception {
        WaitDiagnosis verdict = why(worker("os", "own"));
        assertThat(verdict.finding().title())
                .contains("the only suitable worker runs only tasks of the user who started it");
        assertThat(verdict.finding().more())
                .contains("job's owner", "level full")
                .doesNotContain("--sandbox");
        assertThat(verdict.finding().level()).isEqualTo(Finding.BAD);
    }

    @Test
    void untrustedAndOutdatedWorkers_areNamed() throws Exception {
        assertThat(master.take(JobEntry.template(JOB), 0).future().get(30, TimeUnit.SECONDS))
                .isPresent();
        var spec = new JobSpecEntry();
        spec.job = JOB;
        spec.name = "render";
        spec.user = "ada";
        spec.trustedOwners = "lab";
        spec.trustedWorkersOnly = true;
        write(spec);
        assertThat(why(ofOwner("ken", TaskQueues.ATTRIBUTE)).finding().title()).contains("for a trusted worker");
        assertThat(why(ofOwner("lab", "unrelated")).finding().title()).contains("earlier release");
        assertThat(why(ofOwner("lab", TaskQueues.ATTRIBUTE)).finding().title()).contains("to be taken by a worker");
    }

    private static GridWorker ofOwner(String owner, String attribute) {
        return GridWorker.of(
                "elm:17",
                Map.of("sandbox", "full", Owner.ATTRIBUTE, owner + " " + owner, attribute, TaskQueues.VERSION));
    }

    @Test
    void busyWorkers_areNothingToWorryAbout() throws Exception {
        var held = master.takeHeld(QueuedTaskEntry.template(JOB, 0), HOUR, HOUR).future();
        assertThat(held.get(30, TimeUnit.SECONDS)).isPresent();
        WaitDiagnosis verdict = why(worker("full", "all"));
        assertThat(verdict.finding().title()).isEqualTo("2 tasks of the job “render” are waiting for a free slot.");
        assertThat(verdict.finding().more()).startsWith("1 task is running; the grid has 2 slots for this job.");
        assertThat(verdict.finding().level()).isEqualTo(Finding.OK);
    }

    @Test
    void noRunningTask_isNotBlamedOnOccupiedSlots() throws Exception {
        WaitDiagnosis verdict = why(worker("full", "all"));
        assertThat(verdict.finding().title()).contains("3 tasks").doesNotContain("free slot");
        assertThat(verdict.finding().more()).contains("2 slots", "gridspace jobs");
    }
}
