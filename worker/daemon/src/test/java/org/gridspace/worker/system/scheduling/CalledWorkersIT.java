package org.gridspace.worker.system.scheduling;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.gridspace.worker.TestGrid.PATIENCE;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.gridspace.client.SpaceClient;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.GridFuture;
import org.gridspace.grid.JobOptions;
import org.gridspace.insight.Answer;
import org.gridspace.insight.Question;
import org.gridspace.tracker.TrackerConfig;
import org.gridspace.tracker.TrackerServer;
import org.gridspace.worker.TestGrid;
import org.gridspace.worker.TestSpace;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a real worker with one slot comes to the spaces that have demand, and leaves them. */
class CalledWorkersIT {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private final List<String> groups = List.of(UUID.randomUUID().toString());
    private TrackerServer tracker;
    private GridNetwork network;

    @BeforeEach
    void startTracker() throws Exception {
        tracker = tracker(0);
        network = GridNetwork.loopback(tracker.address());
    }

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    private <T extends AutoCloseable> T kept(T closeable) {
        open.push(closeable);
        return closeable;
    }

    private TrackerServer tracker(int port) throws Exception {
        return kept(TrackerServer.start(new TrackerConfig(GridNetwork.LOOPBACK, port, 0, null, groups, false)));
    }

    private TestSpace space(String name) throws Exception {
        return kept(TestSpace.start(network, name));
    }

    private WorkerNode worker() throws Exception {
        WorkerNode worker = kept(WorkerNode.start(TestGrid.config(network).withHold(PATIENCE)));
        assertThat(worker.awaitRegistered(PATIENCE)).isTrue();
        return worker;
    }

    private GridExecutor job(TestSpace space, JobOptions.Builder options) {
        Grid grid = kept(Grid.connect(network, space.address().name()));
        GridExecutor pool = grid.executor("called", options.build());
        kept(pool::shutdownNow);
        return pool;
    }

    private GridExecutor job(TestSpace space) {
        return job(space, JobOptions.builder());
    }

    private static int square(GridExecutor pool, int number) throws Exception {
        return pool.submit(Scheduled.square(number)).get(2, MINUTES);
    }

    private static int sessions(TestSpace space) throws Exception {
        try (SpaceClient client = SpaceClient.connect(space.address())) {
            var clients = client.queries().look(new Question.Clients(0), Answer.Clients.class);
            return clients.get().clients().size() - 1;
        }
    }

    @Test
    void worker_ofANode_connectsOnlyToItsOwnSpaceAndWhereItIsNeeded() throws Exception {
        TestSpace own = space("own");
        TestSpace idle = space("idle");
        TestSpace unsuitable = space("unsuitable");
        job(unsuitable, JobOptions.builder().needs("gpu")).submit(Scheduled.square(1));
        int ofTheMaster = sessions(unsuitable);
        GridFuture<Integer> early = job(space("early")).submit(Scheduled.square(2));

        worker().stayWith(own.address());

        assertThat(early.get(2, MINUTES)).isEqualTo(4);
        assertThat(square(job(space("late")), 3)).isEqualTo(9);
        await().atMost(PATIENCE).until(() -> sessions(own) == 1);
        assertThat(sessions(idle)).isZero();
        assertThat(sessions(unsuitable)).isEqualTo(ofTheMaster);
    }

    @Test
    void worker_calledToMoreSpacesThanItMayServe_leavesOneWithoutLosingATask() throws Exception {
        WorkerNode worker = worker();
        TestSpace first = space("first");
        GridExecutor displaced = job(first, JobOptions.builder().priority(1));
        assertThat(square(displaced, 2)).isEqualTo(4);
        int withTheWorker = sessions(first);
        GridFuture<Integer> running = displaced.submit(Scheduled.takes(5_000));
        for (int i = 0; i < 4; i++) {
            GridExecutor pool = job(space("other-" + i));
            IntStream.range(0, 100).forEach(task -> pool.submit(Scheduled.takes(500)));
        }

        running.get(2, MINUTES);
        await().atMost(PATIENCE).until(() -> sessions(first) == withTheWorker - 1);

        assertThat(running.attempts()).isEqualTo(1);
        assertThat(worker.stats().lost()).isZero();
        assertThat(square(displaced, 3)).isEqualTo(9);
    }

    @Test
    void worker_whileItsTrackerIsDownAndAfterwards_runsTasks() throws Exception {
        worker();
        GridExecutor pool = job(space("before"));
        assertThat(square(pool, 2)).isEqualTo(4);

        tracker.close();
        assertThat(square(pool, 3)).isEqualTo(9);

        tracker = tracker(tracker.address().port());
        assertThat(square(job(space("after")), 4)).isEqualTo(16);
    }

    @Test
    void worker_withGossipOnly_findsTheDemand() throws Exception {
        GridNetwork first =
                new GridNetwork(List.of(tracker.address()), groups, GridNetwork.LOOPBACK, false).withPeers(List.of());
        TestSpace space = kept(TestSpace.start(first, "gossiping"));
        tracker.close();
        network = GridNetwork.around(first.gossip().place().orElseThrow(), false);
        worker();

        assertThat(square(job(space), 5)).isEqualTo(25);
    }

    @Test
    void worker_withTwoTrackers_followsTheCallsOfEither() throws Exception {
        TrackerServer second = tracker(0);
        var both = new GridNetwork(List.of(tracker.address(), second.address()), groups, GridNetwork.LOOPBACK, false);
        network = both;
        worker();
        GridExecutor shared = job(space("both"));
        assertThat(square(shared, 2)).isEqualTo(4);

        network = GridNetwork.loopback(second.address());
        assertThat(square(job(space("second")), 3)).isEqualTo(9);

        second.close();
        network = both;
        assertThat(square(shared, 4)).isEqualTo(16);
        assertThat(square(job(space("first")), 5)).isEqualTo(25);
    }

    private void requireWorkerToFindDemand() throws Exception {
        TestSpace idle = space("idle");
        TestSpace busy = space("busy");
        network = network.withPeers(List.of());
        worker();

        assertThat(square(job(busy), 2)).isEqualTo(4);
        assertThat(sessions(idle)).isZero();
        assertThat(square(job(idle), 3)).isEqualTo(9);

        network = GridNetwork.around(network.gossip().place().orElseThrow(), false);
        assertThat(square(job(space("unlisted")), 4)).isEqualTo(16);
    }

    /** Such a lookup service calls no workers, so the worker has to notice the change in demand itself. */
    @Test
    void worker_withALookupServiceWithoutSessions_findsTheDemand() throws Exception {
        network = GridNetwork.loopback(
                kept(new PlainDiscoveryProxy(tracker.address())).address());

        requireWorkerToFindDemand();
    }
}
