package org.gridspace.grid.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.gridspace.client.LockSessions;
import org.gridspace.client.SpaceClient;
import org.gridspace.grid.state.JobSettings;
import org.gridspace.grid.state.WorkNames;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobTrust;
import org.gridspace.job.LogEntry;
import org.gridspace.job.OutputEntry;
import org.gridspace.job.SandboxDemand;
import org.gridspace.job.Scheduling;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.vocabulary.DualClockTime;
import org.junit.jupiter.api.Test;

class TaskOutputCollectorTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final JobSettings SHOWING = new JobSettings(
            Map.of(),
            SandboxDemand.PROCESS,
            PATIENCE,
            Map.of(),
            true,
            true,
            Scheduling.STANDARD,
            JobTrust.STANDARD,
            false,
            Map.of(),
            null);

    private final UUID job = UUID.randomUUID();
    private final List<String> shown = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Boolean> thawed = new CompletableFuture<>();

    private void print(SpaceClient worker, int task, String text) throws Exception {
        OutputEntry entry = OutputEntry.template(job, task);
        entry.worker = "w";
        entry.text = text;
        worker.write(entry, 2 * PATIENCE.toMillis()).get();
    }

    @Test
    void output_restoredAfterTheProgramWasFrozen_isShownOnce() throws Exception {
        var config = new SpaceServerConfig("output", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard());
        try (SpaceServer server = SpaceServer.start(config);
                SpaceClient worker = SpaceClient.connect(server.address());
                LockSessions program = LockSessions.mute(server.address())) {
            Consumer<String> screen = text -> {
                text.lines().forEach(shown::add);
                thawed.join();
            };
            var collector = new TaskOutputCollector(
                    program.client(),
                    job,
                    "job",
                    SHOWING,
                    number -> null,
                    new WorkNames(),
                    screen,
                    new JobLogWriter(null, job, 0));
            collector.start();
            program.client().readIfExists(OutputEntry.template(job), 0).future().get(); // follows the collector's takes
            print(worker, 0, "tick\n");
            await().atMost(PATIENCE).until(() -> !shown.isEmpty());
            assertThat(worker.read(OutputEntry.template(job), PATIENCE.toMillis())
                            .future()
                            .get())
                    .as("the entry, after the program's session has expired")
                    .isPresent();

            print(worker, 0, "tick\n");
            print(worker, 0, "end\n");
            thawed.complete(true);

            await().atMost(PATIENCE).until(() -> shown.contains("[job 0 @w] end"));
            collector.stop();
            assertThat(shown).containsExactly("[job 0 @w] tick", "[job 0 @w] tick", "[job 0 @w] end");
        } finally {
            thawed.complete(true);
        }
    }

    @Test
    void output_equalLinesOfSeveralTasksAndACountdown_areAllShown() throws Exception {
        var config = new SpaceServerConfig("output", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard());
        try (SpaceServer server = SpaceServer.start(config);
                SpaceClient client = SpaceClient.connect(server.address())) {
            var collector = new TaskOutputCollector(
                    client,
                    job,
                    "job",
                    SHOWING,
                    number -> null,
                    new WorkNames(),
                    text -> text.lines().forEach(shown::add),
                    new JobLogWriter(null, job, 0));
            collector.start();

            for (int task = 5; task > 0; task--) {
                print(client, task, "done\n");
            }
            for (int left = 5; left > 0; left--) {
                print(client, 0, left + "\n");
            }
            print(client, 0, "end\n");

            await().atMost(PATIENCE).until(() -> shown.contains("[job 0 @w] end"));
            collector.stop();
            assertThat(shown).hasSize(11);
        }
    }

    @Test
    void log_megabytesOfStacksForTheConsole_keepsTheOutputAndItsNumbers() throws Exception {
        var config = new SpaceServerConfig("output", "127.0.0.1", 0, UUID.randomUUID(), ConnectionLimits.standard());
        try (SpaceServer server = SpaceServer.start(config);
                SpaceClient client = SpaceClient.connect(server.address())) {
            var log = new JobLogWriter(client, job, PATIENCE.toMillis());
            log.add("0 w ", "before\n");
            for (int request = 0; request < 3; request++) {
                log.add("0 w ", (ControlEntry.STACK_LINE + "-10000 " + "x".repeat(1_000) + "\n").repeat(500));
                log.flush(DualClockTime.now()).get();
            }
            log.add("0 w ", "after\n");
            log.flush(DualClockTime.now()).get();

            LogEntry output = LogEntry.template(job);
            output.first = 0L;
            output.text = "0 w before\n0 w after\n";
            LogEntry stacks = LogEntry.template(job);
            stacks.first = LogEntry.NOT_OUTPUT;
            assertThat(client.readIfExists(output, 0).future().get()).isPresent();
            assertThat(client.readIfExists(stacks, 0).future().get())
                    .hasValueSatisfying(entry -> assertThat(entry.text)
                            .startsWith("0 w Gridspace stack -")
                            .endsWith("x\n"));
        }
    }
}
