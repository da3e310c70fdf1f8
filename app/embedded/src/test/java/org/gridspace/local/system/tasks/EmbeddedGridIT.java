package org.gridspace.local.system.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.gridspace.client.Held;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.SpaceClient;
import org.gridspace.code.TaskOutcomeSerializer;
import org.gridspace.discovery.FoundMember;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.discovery.GridSearch;
import org.gridspace.discovery.MemberInfo;
import org.gridspace.discovery.WaitLimit;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.local.EmbeddedGrid;
import org.gridspace.local.worker.TemporaryJarCopies;
import org.gridspace.local.worker.WorkerClassPath;
import org.junit.jupiter.api.Test;

class EmbeddedGridIT {
    private static final String IMAGE = "gridspace.sandbox.image";

    @Test
    void local_tasks_runInWorkerProcessesThatAreGoneAfterwards() throws Exception {
        Set<Long> before = descendants();
        Set<Long> during;
        try (Grid grid = Grid.local(2);
                GridExecutor pool = grid.executor("squares")) {
            assertThat(grid).isInstanceOf(EmbeddedGrid.class);
            var tasks = LongStream.rangeClosed(1, 50)
                    .mapToObj(n -> new Square(n, 1_000))
                    .toList();
            long sum = 0;
            for (Future<Long> square : pool.invokeAll(tasks)) {
                sum += square.get();
            }
            assertThat(sum).isEqualTo(50 * 51 * 101 / 6);
            during = descendants();
            List<ProcessHandle> workers = ((EmbeddedGrid) grid).workers();
            assertThat(workers).hasSize(1);
            assertThat(during).containsAll(pids(workers));
            assertThat(((EmbeddedGrid) grid).workerInfo().orElseThrow().attributes())
                    .containsEntry("slots", "2");
        }
        during.removeAll(before);
        assertThat(during).hasSizeGreaterThanOrEqualTo(2);
        // The first worker of a build writes its class archive after the grid has closed.
        await().atMost(Duration.ofSeconds(60))
                .until(() ->
                        during.stream().noneMatch(pid -> ProcessHandle.of(pid).isPresent()));
    }

    @Test
    void local_resultWithoutAProof_failsTheTaskInsteadOfBeingDelivered() throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(1);
                GridExecutor pool = grid.executor("squares");
                SpaceClient other = SpaceClient.connect(((RemoteSpace) grid.space()).address())) {
            grid.ready().get();
            String worker = Long.toString(grid.workers().get(0).pid());
            assertThat(new ProcessBuilder("kill", "-STOP", worker).start().waitFor())
                    .isZero();
            Future<Long> square = pool.submit(new Square(3, 1));
            Held<QueuedTaskEntry> held = other.takeHeld(new QueuedTaskEntry(), 60_000, 60_000)
                    .future()
                    .get()
                    .orElseThrow();
            var forged = TaskResultEntry.of(held.entry(), ResultEntry.Kind.RETURNED);
            forged.value = TaskOutcomeSerializer.of(1_000L);
            held.commit(List.of(forged), 60_000).get();
            assertThat(new ProcessBuilder("kill", "-CONT", worker).start().waitFor())
                    .isZero();

            assertThatThrownBy(square::get).hasMessageContaining("an untrusted worker has returned a result");
        }
    }

    @Test
    void workerThatDies_duringAJob_isReplacedAndTheResultsAreTheSame() throws Exception {
        try (EmbeddedGrid grid = EmbeddedGrid.start(2);
                GridExecutor pool = grid.executor("squares")) {
            var futures = new ArrayList<Future<Long>>();
            for (long n = 1; n <= 40; n++) {
                futures.add(pool.submit(new Square(n, 30_000_000)));
            }
            futures.get(0).get();
            GridNetwork network = grid.network();
            List<ProcessHandle> first = grid.workers();
            first.get(0).destroyForcibly();
            for (int i = 0; i < futures.size(); i++) {
                assertThat(futures.get(i).get()).isEqualTo((i + 1L) * (i + 1L));
            }
            List<ProcessHandle> second = await("a new worker has taken the place of the dead one")
                    .atMost(Duration.ofMinutes(1))
                    .until(grid::workers, now -> now.size() == 1 && !now.equals(first));

            String replacement = "worker-" + second.get(0).pid();
            try (GridSearch search = GridSearch.open(network, WaitLimit.standard())) {
                await("the tracker lists the space and only the new worker")
                        .atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThat(search.members())
                                .map(FoundMember::info)
                                .filteredOn(info -> !info.kind().equals(MemberInfo.TRACKER))
                                .map(MemberInfo::name)
                                .containsExactlyInAnyOrder("local", replacement));
            }
        }
    }

    @Test
    void start_twice_grantsEachGridItsOwnWorkers() throws Exception {
        try (EmbeddedGrid one = EmbeddedGrid.start(1);
                EmbeddedGrid other = EmbeddedGrid.start(1);
                GridExecutor pool = one.executor("squares")) {
            assertThat(pids(one.workers())).doesNotContainAnyElementsOf(pids(other.workers()));
            other.close();
            assertThat(pool.submit(new Square(3, 1)).get()).isEqualTo(9);
        }
    }

    @Test
    void submit_whereNoWorkerCanRun_failsWithTheReason() {
        System.setProperty(IMAGE, "no-such-image");
        try (Grid grid = Grid.local(1);
                GridExecutor pool = grid.executor("squares")) {
            assertThatThrownBy(pool.submit(new Square(3, 1))::get)
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOf(GridUnavailable.class)
                    .hasMessageContaining("cannot start any worker process on this machine")
                    .hasMessageContaining("no-such-image");
            assertThatThrownBy(() -> grid.executor("more").submit(new Square(3, 1)))
                    .isInstanceOf(RejectedExecutionException.class)
                    .hasMessageContaining("no-such-image");
        } finally {
            System.clearProperty(IMAGE);
        }
    }

    @Test
    void close_whileSomebodyWaitsForATaskThatHasNotBegun_cancelsIt() {
        Grid grid = Grid.local(1);
        GridExecutor pool = grid.executor("squares");
        pool.submit(new Square(1, Long.MAX_VALUE));
        List<GridFuture<Long>> waiting = LongStream.range(0, 20)
                .mapToObj(n -> pool.submit(new Square(n, 1)))
                .toList();

        grid.close();

        assertThat(waiting).allMatch(Future::isCancelled);
        assertThatThrownBy(() -> pool.submit(new Square(1, 1))).isInstanceOf(RejectedExecutionException.class);
        assertThatThrownBy(() -> grid.executor("late").submit(new Square(1, 1)))
                .isInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void classPath_ofAWorker_hasNothingOfTheUser() throws Exception {
        String path = WorkerClassPath.find(new TemporaryJarCopies()).toString();
        assertThat(path).contains("gridspace-worker", "gridspace-client", "gridspace-river");
        assertThat(path).doesNotContain("junit", "assertj", "test-classes");
    }

    private static Set<Long> descendants() {
        return new HashSet<>(pids(ProcessHandle.current().descendants().toList()));
    }

    private static List<Long> pids(List<ProcessHandle> handles) {
        return handles.stream().map(ProcessHandle::pid).collect(Collectors.toList());
    }
}
