package org.gridspace.worker.system.scheduling;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.OwnerSecret;
import org.gridspace.job.Share;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobSpace;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.MachineSharingSettings;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.gridspace.worker.idle.DailyTimeWindow;
import org.gridspace.worker.idle.RunConditions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests scheduling on three single-slot workers with different owners: a plain one, one with labels, and an odd one
 * that returns wrong results.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SchedulingIT {
    private final List<WorkerNode> workers = new ArrayList<>();
    private Path folder;
    private TestGrid servers;
    private Grid grid;

    private WorkerNode labelled;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        servers = TestGrid.start();
        start(config("256m", RunConditions.ALWAYS).withSecret(folder.resolve("plain/local")));
        labelled = start(config("256m", RunConditions.ALWAYS, "gpu", "good").withSecret(folder.resolve("good/local")));
        start(config(Scheduled.ODD_HEAP, RunConditions.ALWAYS, "gpu", "odd").withSecret(folder.resolve("odd/local")));
        grid = servers.connect();
    }

    private WorkerConfig config(String heap, RunConditions conditions, String... labels) throws IOException {
        return TestGrid.config(servers.network())
                .withHold(Duration.ofMinutes(1))
                .withSandbox(null)
                .withRights(
                        Files.readString(SourceCheckout.file("policy/worker.policy"))
                                .replace("\"256m\"", "\"" + heap + "\""),
                        false)
                .withLending(new MachineSharingSettings(Map.of(), Set.of(labels), conditions));
    }

    private WorkerNode start(WorkerConfig config) throws Exception {
        WorkerNode worker = WorkerNode.start(config);
        workers.add(worker);
        assertThat(worker.awaitRegistered(TestGrid.PATIENCE)).isTrue();
        return worker;
    }

    @AfterAll
    void stop() throws Exception {
        grid.close();
        workers.forEach(WorkerNode::close);
        servers.close();
    }

    private GridExecutor job(JobOptions.Builder options) {
        return grid.executor("scheduled", options.build());
    }

    /**
     * Waits until the given number of workers have made an offer and run a task. The master prefers workers that
     * already have the code, so the rounds grow until these workers cannot take all tasks.
     */
    private static void awaitOffers(GridExecutor pool, int count) {
        var rounds = new AtomicInteger();
        await().atMost(TestGrid.PATIENCE).until(() -> {
            pool.invokeAll(Collections.nCopies(2 * count * rounds.incrementAndGet(), Scheduled.takes(1)));
            return pool.explain().stream()
                            .filter(line -> line.matches("worker .*: results [1-9].*"))
                            .count()
                    == count;
        });
    }

    private List<Share> sharesAt(WorkerNode worker) throws InterruptedException {
        try (GridSearch search = GridSearch.open(servers.network(), WaitLimit.standard())) {
            return search.members().stream()
                    .filter(member -> member.info().id().toString().equals(worker.id()))
                    .flatMap(member -> Share.of(member.info().attributes()).stream())
                    .toList();
        }
    }

    @Test
    void smallJob_behindOneThatWouldTakeAnHour_isDoneBesideIt() throws Exception {
        GridExecutor large = job(JobOptions.builder());
        List<GridFuture<Integer>> many = IntStream.range(0, 5_000)
                .mapToObj(i -> large.submit(Scheduled.takes(500)))
                .toList();
        many.get(0).get(2, MINUTES);
        try (GridExecutor small = job(JobOptions.builder())) {
            assertThat(small.submit(Scheduled.square(7)).get(2, MINUTES)).isEqualTo(49);
        }
        assertThat(many.get(2_000).isDone()).isFalse();
        large.shutdownNow();
        large.close();
    }

    @Test
    void needs_labelAndMemory_goToTheOneWorkerThatHasBoth_whichCountsTheTime() throws Exception {
        try (GridExecutor pool = job(JobOptions.builder().needs("GPU").memory("200m"))) {
            for (var each : pool.invokeAll(Collections.nCopies(4, Scheduled.takes(300)))) {
                assertThat(((GridFuture<?>) each).worker()).contains(labelled.id());
                assertThat(((GridFuture<?>) each).history().get(0))
                        .contains("assigned to worker " + labelled.id().substring(0, 8), "the only one");
            }
        }
        await().atMost(TestGrid.PATIENCE).until(() -> !sharesAt(labelled).isEmpty());
    }

    @Test
    void thanks_forAStrangersWork_areOwedByThisOwnersWorker() throws Exception {
        Path secret = Files.createDirectories(folder.resolve("mine")).resolve("local");
        Files.copy(OwnerSecret.defaultFile(), secret, StandardCopyOption.COPY_ATTRIBUTES);
        try (WorkerNode mine = start(config("256m", RunConditions.ALWAYS).withSecret(secret))) {
            await().atMost(TestGrid.PATIENCE)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() -> {
                        try (GridExecutor pool = job(JobOptions.builder().needs("good"))) {
                            pool.submit(Scheduled.takes(1_100)).get();
                        }
                        return sharesAt(mine).stream().anyMatch(share -> share.owedMillis() > 1_000);
                    });
        }
    }

    @Test
    void quorum_oneOfThreeLies_givesRightResultsAndShutsItOut() throws Exception {
        GridExecutor pool = job(JobOptions.builder().quorum(2));
        awaitOffers(pool, 3);
        await().atMost(TestGrid.PATIENCE).until(() -> {
            var squares = IntStream.range(0, 100)
                    .mapToObj(i -> pool.submit(Scheduled.square(i)))
                    .toList();
            assertThat(squares.stream().map(GridFuture::join))
                    .isEqualTo(IntStream.range(0, 100).mapToObj(i -> i * i).toList());
            return pool.explain().toString().contains("excluded from further tasks");
        });
        pool.close();
        assertThat(pool.explain()).filteredOn(line -> line.contains("outvoted")).hasSize(1);
        assertThat(pool.explain()).anyMatch(line -> line.matches("quorum 2: .* Runs: \\d+, \\d+ % more.*"));
    }

    @Test
    void quorum_resultsOfOtherBytes_agreeIfTheyAreCanonicallyTheSameOrTheJobSaysSo() throws Exception {
        try (GridExecutor pool = job(JobOptions.builder().needs("gpu").quorum(2))) {
            assertThat(pool.submit(Scheduled.mappings()).get(2, MINUTES)).hasSize(3);
            assertThat(pool.submit(Scheduled.large()).get(2, MINUTES)).hasSize(9 << 20);
            assertThat(pool.map(List.of(1, 2, 3), Scheduled.forEachElement(Scheduled.mappings()))
                            .batch(2)
                            .toList())
                    .hasSize(3);
        }
        try (GridExecutor pool =
                job(JobOptions.builder().<Double>quorum(2, (one, other) -> Math.abs(one - other) < 1))) {
            assertThat(pool.submit(Scheduled.random()).get(2, MINUTES)).isBetween(0.0, 1.0);
            assertThat(pool.map(List.of(1, 2), Scheduled.forEachElement(Scheduled.random()))
                            .batch(2)
                            .toList())
                    .hasSize(2);
        }
    }

    /** One worker could otherwise decide the quorum, by writing a checkpoint from which the others resume. */
    @Test
    void quorum_checkpoint_isRestoredOnlyByItsOwner() throws Exception {
        try (GridExecutor pool = job(JobOptions.builder().needs("gpu").quorum(2))) {
            assertThat(pool.submit(new FindsCheckpoint()).get(2, MINUTES)).containsExactly(false, true);
        }
    }

    private record FindsCheckpoint() implements GridCallable<List<Boolean>> {
        @Override
        public List<Boolean> call() {
            boolean hasForeign = JobSpace.current().restore().isPresent();
            JobSpace.current().checkpoint("false state");
            return List.of(hasForeign, JobSpace.current().restore().isPresent());
        }
    }

    @Test
    void quorum_resultsThatAllDiffer_failsTheTaskAndSaysWhy() {
        try (GridExecutor pool = job(JobOptions.builder().quorum(2))) {
            assertThatThrownBy(() -> pool.submit(Scheduled.random()).get(2, MINUTES))
                    .hasMessageContaining("did not reach a quorum of 2");
        }
    }

    @Test
    void retries_taskThatFailsAtOneWorker_runsAtAnotherAndKeepsTheReason() throws Exception {
        try (GridExecutor pool = job(JobOptions.builder().needs("gpu").retries(5))) {
            awaitOffers(pool, 2);
            var all = IntStream.range(0, 12)
                    .mapToObj(i -> pool.submit(Scheduled.failsAtTheOddWorker()))
                    .toList();
            assertThat(all.stream().map(GridFuture::join)).containsOnly("done");
            assertThat(all)
                    .anyMatch(each -> each.history().toString().matches(".*failed on .*not here.*retry 1 of 5.*")
                            && each.attempts() > 1);
        }
        try (GridExecutor pool = job(JobOptions.builder().needs("odd").retries(1))) {
            assertThatThrownBy(
                            () -> pool.submit(Scheduled.failsAtTheOddWorker()).get(2, MINUTES))
                    .hasRootCauseMessage("not here");
        }
    }

    @Test
    void secondCopies_taskThatHangsAtOneWorker_isDoneByAnother() throws Exception {
        try (GridExecutor pool = job(JobOptions.builder().needs("gpu").secondCopies())) {
            awaitOffers(pool, 2);
            await().atMost(TestGrid.PATIENCE).until(() -> {
                var all = IntStream.range(0, 12)
                        .mapToObj(i -> pool.submit(Scheduled.hangsAtTheOddWorker()))
                        .toList();
                assertThat(all.stream().map(GridFuture::join)).containsOnly("done");
                return all.stream().anyMatch(each -> each.history().toString().contains("gets a speculative attempt"));
            });
        }
    }

    @Test
    void deadline_ofTasksThatRunOrWait_failsThem() {
        try (GridExecutor pool = job(JobOptions.builder().needs("good").deadline(Duration.ofSeconds(1)))) {
            for (var each : List.of(pool.submit(Scheduled.endless()), pool.submit(Scheduled.endless()))) {
                assertThatThrownBy(() -> each.get(2, MINUTES)).hasMessageContaining("has missed its deadline of 1 s");
            }
        }
    }

    @Test
    void shutdownNow_tasksThatNobodyWasGranted_comeBack() {
        GridExecutor pool = job(JobOptions.builder().needs("nobody-has-that"));
        var waiting = pool.submit(Scheduled.square(3));
        pool.submit(Scheduled.square(4)).cancel(true);
        assertThat(pool.shutdownNow()).singleElement().isSameAs(waiting);
        pool.close();
    }

    @Test
    void idleWorker_whenSomebodyTypes_givesItsTaskBackWithItsState() throws Exception {
        Path machine = folder.resolve("machine");
        Files.writeString(Files.createDirectories(machine.resolve("proc")).resolve("stat"), "cpu  1 0 0 0\n");
        System.setProperty("gridspace.machine", machine.toString());
        var idle = new RunConditions(true, Duration.ofMinutes(9), 0.5, true, DailyTimeWindow.ALL);
        try (WorkerNode lent = start(config("256m", idle, "lent").withSecret(folder.resolve("lent/local")));
                GridExecutor pool = job(JobOptions.builder().needs("lent"))) {
            GridFuture<String> task = pool.submit(Scheduled.resumable());
            await().atMost(TestGrid.PATIENCE).until(() -> task.progress().isPresent());
            assertThat(ProcessHandle.current().descendants().filter(SchedulingIT::isNicest))
                    .isNotEmpty();

            Path terminal = Files.createFile(
                    Files.createDirectories(machine.resolve("dev/pts")).resolve("1"));
            await().atMost(TestGrid.PATIENCE)
                    .until(() -> lent.stats().inHand() == 0 && lent.stats().children() == 0);
            assertThat(task.isDone()).isFalse();
            Files.delete(terminal);
            assertThat(task.get(2, MINUTES)).isEqualTo("halfway");
        } finally {
            System.clearProperty("gridspace.machine");
        }
    }

    private static boolean isNicest(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"));
            return stat.substring(stat.lastIndexOf(')') + 2).split(" ")[16].equals("19");
        } catch (IOException e) {
            return false; // the process has exited
        }
    }
}
