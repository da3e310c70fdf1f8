package org.gridspace.admin.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.Held;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.task.TaskAttempt;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests cancelling jobs whose master does not respond because it is dead, hangs or runs the first release. */
class JobCancellerTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final UUID JOB = new UUID(0, 7);

    private SpaceServer server;
    private SpaceClient worker;
    private TypedSpace space;

    @BeforeEach
    void startJob() throws Exception {
        server = SpaceServer.start(
                new SpaceServerConfig("farm", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard()));
        worker = SpaceClient.connect(server.address());
        space = new RemoteSpace(server.address()).typed();
        space.write(JobEntry.template(JOB), HOUR);
        space.write(StatusEntry.template(JOB), HOUR);
        for (int i = 0; i < 3; i++) {
            space.write(QueuedTaskEntry.template(JOB, i), HOUR);
        }
    }

    @AfterEach
    void end() throws Exception {
        space.standard().client().close();
        worker.close();
        server.close();
    }

    private List<Integer> cancelled() {
        try (var results =
                space.contents(Query.of(ResultEntry.class).where("kind").is("cancelled"))) {
            return results.map(result -> result.number).sorted().toList();
        }
    }

    @Test
    void end_tasksThatWait_areWithdrawnAndTheirMasterIsTold() throws Exception {
        var ending = new JobCanceller(space, JOB);
        assertThat(ending.askMasterToCancel(Duration.ZERO)).isFalse();
        ending.cancelWithoutMaster();
        assertThat(cancelled()).containsExactly(0, 1, 2);
        assertThat(space.read(Query.of(QueuedTaskEntry.class), Duration.ZERO)).isEmpty();
        assertThat(space.read(Query.of(JobEntry.class), Duration.ZERO)).isEmpty();
        assertThat(space.read(Query.of(StatusEntry.class), Duration.ZERO)).hasValueSatisfying(status -> {
            assertThat(status.over).isTrue();
            assertThat(status.cancelled).isEqualTo(3);
        });
    }

    @Test
    void end_taskThatRuns_isStoppedByItsWorkerBeforeTheJobGoes() throws Exception {
        Held<QueuedTaskEntry> held = worker.takeHeld(QueuedTaskEntry.template(JOB, 0), 0, HOUR.toMillis())
                .future()
                .get(30, TimeUnit.SECONDS)
                .orElseThrow();
        space.write(TaskAttempt.template(JOB, 0), HOUR);
        CompletableFuture<Void> stopped = worker.read(ControlEntry.cancelTask(JOB, 0), HOUR.toMillis())
                .future()
                .thenCompose(word -> held.commit(
                        List.of(TaskResultEntry.of(held.entry(), ResultEntry.Kind.CANCELLED)), HOUR.toMillis()));
        new JobCanceller(space, JOB).cancelWithoutMaster();
        assertThat(stopped).succeedsWithin(Duration.ofSeconds(30));
        assertThat(cancelled()).containsExactly(0, 1, 2);
    }

    @Test
    void isEndedByItsProgram_jobThatGoes_isOver() throws Exception {
        worker.read(ControlEntry.cancelJob(JOB), HOUR.toMillis())
                .future()
                .thenAccept(word -> worker.take(JobEntry.template(JOB), 0));
        assertThat(new JobCanceller(space, JOB).askMasterToCancel(Duration.ofSeconds(30)))
                .isTrue();
    }
}
