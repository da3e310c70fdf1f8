package org.gridspace.server.demand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import net.jini.core.entry.Entry;
import net.jini.core.transaction.Transaction;
import net.jini.core.transaction.TransactionFactory;
import net.jini.lookup.entry.Name;
import org.gridspace.client.Held;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.SpaceLease;
import org.gridspace.client.SpaceTransactions;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.SpaceDemand;
import org.gridspace.discovery.SpaceDemand.Want;
import org.gridspace.job.JobEntry;
import org.gridspace.job.JobNeeds;
import org.gridspace.job.JobSpecEntry;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.ThanksEntry;
import org.gridspace.server.RemovedJobEntries;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which entries of a space lead to which demand. Wants are compared in their text form. */
@SuppressWarnings("deprecation")
class DemandMonitorTest {
    private static final long LONG = 600_000;
    private static final String ADA = "tasks:ada:Ada:ada::0:::0:1:1";

    private final UUID job = UUID.randomUUID();
    private final List<SpaceDemand> published = new CopyOnWriteArrayList<>();
    private final AtomicInteger counts = new AtomicInteger();
    private SpaceServer server;
    private SpaceClient client;

    @BeforeEach
    void start() throws Exception {
        server = SpaceServer.start(new SpaceServerConfig(
                "demand", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard()));
        server.watchDemand(new DemandMonitor.Subscriber(null, this::countAndRun, published::add));
        client = SpaceClient.connect(server.address());
    }

    private void countAndRun(Runnable task) {
        counts.incrementAndGet();
        task.run();
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private SpaceLease write(Entry entry) throws Exception {
        return client.write(entry, LONG).get();
    }

    private static JobSpecEntry spec(UUID job, String owner, String name) {
        var spec = new JobSpecEntry();
        spec.job = job;
        spec.owner = owner;
        spec.user = name;
        return spec;
    }

    private JobSpecEntry spec() {
        return spec(job, "ada", "Ada");
    }

    private static QueuedTaskEntry task(UUID job, int number) {
        QueuedTaskEntry task = QueuedTaskEntry.template(job, number);
        task.queue = TaskQueues.OPEN;
        task.java = QueuedTaskEntry.OLDEST_JAVA;
        return task;
    }

    private void writeTasks(UUID of, int count) throws Exception {
        List<CompletableFuture<?>> writes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            writes.add(client.write(task(of, i), LONG));
        }
        CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new)).get();
    }

    private Held<QueuedTaskEntry> lease() throws Exception {
        return client.takeHeld(QueuedTaskEntry.template(job), 0, LONG)
                .future()
                .get()
                .orElseThrow();
    }

    private SpaceDemand latest() {
        return published.get(published.size() - 1);
    }

    private void awaitWants(String... expected) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() ->
                        assertThat(latest().wants()).extracting(Want::text).containsExactlyInAnyOrder(expected));
    }

    @Test
    void spaceWithoutJobs_whateverProgramsWrite_isCountedOnce() throws Exception {
        for (int i = 0; i < 100; i++) {
            write(new Name("application"));
        }

        assertThat(published).containsExactly(SpaceDemand.NONE);
        assertThat(counts).hasValue(1);
    }

    @Test
    void job_fromOpeningToItsEnd_wantsWorkersForItsTasks() throws Exception {
        SpaceLease life = write(spec());
        awaitWants("1:0:" + ADA);
        write(task(job, 0));
        awaitWants("1:1:" + ADA);
        Held<QueuedTaskEntry> lost = lease();
        awaitWants("1:0:" + ADA);
        lost.renew(1).get();
        awaitWants("1:1:" + ADA);

        lease().commit(List.of(StatusEntry.template(job)), LONG).get();
        life.cancel();

        awaitWants();
        assertThat(latest().holdsJobs()).isTrue();
    }

    @Test
    void task_writtenInATransaction_waitsAfterTheCommit() throws Exception {
        write(spec());
        var space = new RemoteSpace(server.address());
        Transaction transaction = TransactionFactory.create(new SpaceTransactions(server.address()), LONG).transaction;
        space.write(task(job, 0), transaction, LONG);
        awaitWants("1:0:" + ADA);

        transaction.commit();

        awaitWants("1:1:" + ADA);
        space.client().close();
    }

    @Test
    void tasks_withDifferentNeeds_haveAWantEach() throws Exception {
        JobSpecEntry spec = spec();
        spec.trustedOwners = "bo";
        spec.sandbox = "os";
        QueuedTaskEntry later = task(job, 0);
        later.java = 21;
        QueuedTaskEntry rerun = task(job, 1);
        rerun.queue = "secret";
        write(spec);
        write(later);
        write(rerun);
        write(task(job, 2));

        awaitWants(
                "1:1:tasks:ada:Ada:ada::21:os::0:1:1",
                "1:1:tasks:ada:Ada:ada:ada,bo:0:os::0:1:1",
                "1:1:tasks:ada:Ada:ada::0:os::0:1:1");
    }

    @Test
    void subtasks_ofARunningTask_waitWithTheNeedsOfTheJob() throws Exception {
        write(spec());
        write(task(job, 0));
        lease();
        for (int i = 1; i <= 3; i++) {
            QueuedTaskEntry subtask = QueuedTaskEntry.subtask(job, i);
            subtask.java = 900 + i;
            subtask.queue = "made up";
            write(subtask);
        }

        awaitWants("4:4:" + ADA);
    }

    @Test
    void storedJob_ofAnEarlyRelease_callsNoWorker() throws Exception {
        UUID old = UUID.randomUUID();
        write(JobEntry.template(old));
        client.writePacked(RemovedJobEntries.task(old), LONG).get();
        write(spec());
        write(task(job, 0));

        awaitWants("1:1:" + ADA);
    }

    @Test
    void jobWithOffers_wantsSlotsForTheTasksThatItsMasterKeeps() throws Exception {
        JobSpecEntry spec = spec();
        spec.requestOffers(new JobNeeds(Set.of("gpu"), 1_000, 4, 2));
        String needs = "tasks:ada:Ada:ada::0::gpu:1000:4:2";
        write(spec);
        awaitWants("8:8:" + needs);

        StatusEntry status = StatusEntry.template(job);
        status.submitted = 100;
        status.returned = 40;
        write(status);

        awaitWants("512:512:" + needs);
    }

    @Test
    void creditsAndTasksWithoutAJob_callOneWorkerEach() throws Exception {
        write(ThanksEntry.template("ada"));
        write(ThanksEntry.template("ada"));
        write(task(job, 0));

        awaitWants("1:0:credits:::ada::0:::0:1:1", "1:0:tasks:::::0:::0:1:1");
    }

    @Test
    void smallJob_behindAVeryLongQueue_isSeen() throws Exception {
        UUID other = UUID.randomUUID();
        write(spec(other, "bo", "Bo"));
        writeTasks(other, 20_000);
        write(spec());
        write(task(job, 0));

        awaitWants("32768:32768:tasks:bo:Bo:bo::0:::0:1:1", "1:1:" + ADA);
    }

    @Test
    void job_behindMoreJobsThanAreCounted_isNotForgotten() throws Exception {
        for (int i = 0; i < JobEntryCounter.MAX_JOBS; i++) {
            write(spec(UUID.randomUUID(), "bo", "Bo"));
        }
        write(spec());
        writeTasks(job, 7);

        awaitWants("256:0:tasks:bo:Bo:bo::0:::0:1:1", "8:8:tasks:::::0:::0:1:1");
    }

    @Test
    void tasks_thatPassOneAtATime_causeAFewCountsPerSecond() throws Exception {
        long startNanos = System.nanoTime();
        write(spec());
        for (int i = 0; i < 2_000; i++) {
            write(task(job, i));
            lease().commit(List.of(), LONG).get();
        }

        long seconds = 1 + Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        assertThat(counts.get()).isLessThanOrEqualTo((int) (6 + 7 * seconds));
    }
}
