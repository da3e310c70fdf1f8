package org.gridspace.cli.system.failures;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.gridspace.cli.SecuredGrid;
import org.gridspace.client.Held;
import org.gridspace.client.Query;
import org.gridspace.client.RemoteSpace;
import org.gridspace.client.ResultOptions;
import org.gridspace.client.Retry;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.job.QueuedTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.TaskQueues;
import org.gridspace.job.TaskResultEntry;
import org.gridspace.keys.Identity;
import org.gridspace.keys.Role;
import org.gridspace.testkit.SourceCheckout;
import org.gridspace.worker.WorkerConfig;
import org.gridspace.worker.WorkerNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests retries on a secured grid with one healthy worker, and a lender who fails every task that it can lease. */
@Timeout(120)
class LenderRetriesIT {
    private static final Duration LONG = SecuredGrid.TIMEOUT;
    private static final List<Integer> NUMBERS = IntStream.range(0, 30).boxed().toList();

    @TempDir
    private Path folder;

    private SecuredGrid secured;
    private Grid grid;
    private SpaceClient lender;

    record Work(int number) {
        /** Takes long enough to leave most tasks to the lender. */
        static int slowly(int number) {
            LockSupport.parkNanos(20_000_000);
            return number;
        }
    }

    record Done(int number) {}

    @AfterEach
    void stop() throws Exception {
        secured.close();
    }

    private void start(Role role, String owner) throws Exception {
        secured = new SecuredGrid("retries", folder);
        Identity identity = Identity.load(secured.issue("healthy", role, owner));
        var config = WorkerConfig.of(secured.network(identity), SourceCheckout.file("policy/worker.policy"));
        WorkerNode worker = secured.closing(WorkerNode.start(config.withSlots(1)));
        assertThat(worker.awaitRegistered(LONG)).isTrue();
        grid = secured.connect(secured.issue("jos-laptop", Role.USER, "jo"));
        lender = secured.closing(SpaceClient.connect(
                ((RemoteSpace) grid.space()).address(), Identity.load(secured.issue("attic", Role.LENDER, "lab"))));
    }

    /** Answers all open tasks with empty results until the work is done, and returns how many of them were no batches. */
    private int spoil(ResultEntry.Kind kind, BooleanSupplier isDone) throws Exception {
        var template = new QueuedTaskEntry();
        template.queue = TaskQueues.OPEN;
        int spoiled = 0;
        while (!isDone.getAsBoolean()) {
            Held<QueuedTaskEntry> task = lender.takeHeld(template, 100, LONG.toMillis())
                    .future()
                    .get()
                    .orElse(null);
            if (task != null) {
                task.commit(List.of(TaskResultEntry.of(task.entry(), kind)), LONG.toMillis())
                        .get();
                spoiled += task.entry().count == null ? 1 : 0;
            }
        }
        return spoiled;
    }

    @ParameterizedTest
    @CsvSource({"WORKER, jo, FAILED", "LENDER, shop, FAILED", "WORKER, jo, RETURNED"})
    void map_lenderFailsOrGarblesBatches_oneRetrySuffices(Role role, String owner, ResultEntry.Kind kind)
            throws Exception {
        start(role, owner);
        try (GridExecutor pool =
                grid.executor("map", JobOptions.builder().anyWorker().retries(1).build())) {
            var results = new FutureTask<>(() -> pool.map(NUMBERS, Work::slowly).toList());
            new Thread(results).start();

            assertThat(spoil(kind, results::isDone)).isPositive();

            assertThat(results.get()).isEqualTo(NUMBERS);
        }
    }

    @Test
    void consume_lenderFailsEntries_getsEachOnlyOnce() throws Exception {
        start(Role.WORKER, "jo");
        TypedSpace space = grid.typedSpace();
        space.writeAll(NUMBERS.stream().map(Work::new).toList(), TypedSpace.FOREVER);
        try (GridExecutor pool = grid.executor("consume")) {
            pool.consume(
                    Query.of(Work.class),
                    Retry.attempts(100).backoff(Duration.ZERO, Duration.ZERO),
                    ResultOptions.DEFAULT.acceptFromUntrusted(Done.class),
                    work -> List.of(new Done(Work.slowly(work.number()))));

            int spoiled = spoil(
                    ResultEntry.Kind.FAILED,
                    () -> space.contents(Query.of(Done.class)).count() == NUMBERS.size());

            assertThat(spoiled).isBetween(1, NUMBERS.size());
        }
    }
}
