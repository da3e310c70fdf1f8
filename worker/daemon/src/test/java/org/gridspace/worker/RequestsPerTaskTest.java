package org.gridspace.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.gridspace.client.RemoteSpace;
import org.gridspace.discovery.GridNetwork;
import org.gridspace.graph.ObjectGraph;
import org.gridspace.graph.WriteHooks;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.HostedGrid;
import org.gridspace.grid.JobOptions;
import org.gridspace.server.engine.command.Command;
import org.gridspace.server.log.CommandLog;
import org.gridspace.server.log.MemoryLog;
import org.gridspace.server.net.ConnectionLimits;
import org.gridspace.server.net.SpaceServer;
import org.gridspace.server.net.SpaceServerConfig;
import org.gridspace.server.service.LeadershipListener;
import org.gridspace.task.GridCallable;
import org.gridspace.travel.ResultHeader;
import org.gridspace.wire.Request;
import org.gridspace.worker.sandbox.TaskReply;
import org.gridspace.worker.sandbox.TaskRequestHandler;
import org.gridspace.worker.sandbox.TaskRunner;
import org.junit.jupiter.api.Test;

/** Tests that a task costs the space no more requests when more workers are waiting for it. */
@SuppressWarnings("deprecation")
class RequestsPerTaskTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final long LONG = 600_000;
    private static final int FEW = 3;
    private static final int MANY = 40;
    private static final int TASKS = 200;

    private record One() implements GridCallable<Integer> {
        @Override
        public Integer call() {
            return 1;
        }
    }

    private static final class ReturnsOne implements TaskRunner {
        @Override
        public TaskReply run(byte[] task, TaskRequestHandler port) {
            var bytes = new ByteArrayOutputStream();
            try {
                bytes.write(ResultHeader.blank());
                ObjectGraph.write(1, bytes, WriteHooks.PLAIN);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return new TaskReply.Returned(bytes.toByteArray());
        }

        @Override
        public long processorNanos() {
            return 0;
        }

        @Override
        public boolean isComputing() {
            return true;
        }

        @Override
        public void close() {}
    }

    private record RecordingLog(MemoryLog log, Queue<Command.OfSession> requests) implements CommandLog {
        @Override
        public void start() {
            log.start();
        }

        @Override
        public void submit(Command command, long nowMillis, Receiver receiver) {
            if (command instanceof Command.OfSession request) {
                requests.add(request);
            }
            log.submit(command, nowMillis, receiver);
        }

        @Override
        public void confirmLeadership(Runnable task) {
            log.confirmLeadership(task);
        }

        @Override
        public boolean isDurable() {
            return false;
        }

        @Override
        public void close() {
            log.close();
        }
    }

    /** A space that records its requests, with a master and workers of one slot each. */
    private static final class RecordedGrid implements AutoCloseable {
        final Queue<Command.OfSession> requests = new ConcurrentLinkedQueue<>();
        final List<InProcessWorker> workers = new ArrayList<>();
        final SpaceServer server;
        final RemoteSpace space;
        final HostedGrid master;

        RecordedGrid(int size) throws IOException {
            server = SpaceServer.start(
                    new SpaceServerConfig(
                            "recorded", GridNetwork.LOOPBACK, 0, UUID.randomUUID(), ConnectionLimits.standard()),
                    (replica, thread, port) -> new RecordingLog(new MemoryLog(replica), requests),
                    LeadershipListener.NONE);
            space = new RemoteSpace(server.address());
            master = HostedGrid.around(space, (code, loader) -> {});
            for (int i = 0; i < size; i++) {
                workers.add(InProcessWorker.start(
                        "worker-" + i, space, 1, (task, giveBack) -> new ReturnsOne(), job -> {}));
            }
            await().atMost(PATIENCE).until(() -> sessions(RequestsPerTaskTest::isWaitingTake) == size);
        }

        Stream<Command.OfSession> matches(Predicate<Request.Match> test) {
            return requests.stream().filter(each -> each.request() instanceof Request.Match match && test.test(match));
        }

        long sessions(Predicate<Request.Match> test) {
            return matches(test).map(Command.OfSession::session).distinct().count();
        }

        /** Runs tasks one at a time, and returns how many requests for a lease each has caused. */
        double takesPerTask(Callable<?> runOne) throws Exception {
            requests.clear();
            for (int i = 0; i < TASKS; i++) {
                runOne.call();
            }
            return (double) matches(match -> match.holdMillis() > 0).count() / TASKS;
        }

        @Override
        public void close() {
            master.close();
            workers.forEach(InProcessWorker::close);
            server.close();
        }
    }

    private static boolean isWaitingTake(Request.Match match) {
        return match.holdMillis() > 0 && match.timeoutMillis() > 0;
    }

    @Test
    void openQueue_withTwoJobs_wakesNoIdleWorkerInVain() throws Exception {
        try (var grid = new RecordedGrid(MANY);
                GridExecutor first = grid.master.executor("first");
                GridExecutor second = grid.master.executor("second")) {
            second.submit(new One()).get();
            first.submit(new One()).get();

            double takes = grid.takesPerTask(() -> first.submit(new One()).get());

            assertThat(takes).isLessThan(1.5);
        }
    }

    @Test
    void jobWithOffers_withManyWorkers_needsNoMoreTakesPerTask() throws Exception {
        assertThat(assignedTakesPerTask(MANY)).isLessThan(1.5 * assignedTakesPerTask(FEW));
    }

    private static double assignedTakesPerTask(int workers) throws Exception {
        try (var grid = new RecordedGrid(workers);
                GridExecutor pool = grid.master.executor(
                        "assigned", JobOptions.builder().pickWorkers().build())) {
            pool.submit(new One()).get();
            await().atMost(PATIENCE).until(() -> pool.explain().size() == workers);

            double takes = grid.takesPerTask(() -> pool.submit(new One()).get());

            grid.workers.remove(0).close();
            await().atMost(PATIENCE).until(() -> pool.explain().toString().contains("no longer available"));
            return takes;
        }
    }
}
