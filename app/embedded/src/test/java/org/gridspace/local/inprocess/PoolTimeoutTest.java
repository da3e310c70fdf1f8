package org.gridspace.local.inprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.gridspace.client.Attempt;
import org.gridspace.client.ConsumeOptions;
import org.gridspace.client.Query;
import org.gridspace.client.Reject;
import org.gridspace.client.Retry;
import org.gridspace.client.TypedSpace;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.junit.jupiter.api.Test;

/** Tests the time limit of a pool's handlers. */
class PoolTimeoutTest {
    private static final Semaphore END = new Semaphore(0);

    record Work(String action) {}

    record Done(String action, int attempt) {}

    private static Collection<?> handle(Work work) throws InterruptedException {
        switch (work.action()) {
            case "sleep" -> END.acquire();
            case "ignore" -> END.acquireUninterruptibly();
            case "reject" -> throw new Reject("no customer");
            default -> {}
        }
        return List.of(new Done(work.action(), Attempt.current().number()));
    }

    @Test
    void handlers_thatHang_failTheirAttemptsWhileOthersGoOn() {
        ConsumeOptions options = ConsumeOptions.builder()
                .retry(Retry.attempts(1))
                .timeout(Duration.ofSeconds(2))
                .build();
        Query<Work> work = Query.of(Work.class);
        try (Grid grid = Grid.inProcess();
                GridExecutor pool = grid.executor("timeouts")) {
            TypedSpace space = grid.typedSpace();
            space.writeAll(
                    Stream.of("sleep", "ignore", "reject", "solve")
                            .map(Work::new)
                            .toList(),
                    TypedSpace.FOREVER);

            pool.consume(work, options, PoolTimeoutTest::handle);

            await().until(() ->
                    space.count(work).dead() == 3 && space.count(work).total() == 3);
            assertThat(space.contents(Query.of(Done.class))).containsExactly(new Done("solve", 1));
            assertThat(space.dead(work))
                    .allSatisfy(dead -> assertThat(dead.reason())
                            .containsPattern(
                                    dead.entry().action().equals("reject")
                                            ? "^no customer$"
                                            : "within 2 s, at PoolTimeoutTest.java"));
        } finally {
            END.release(2);
        }
    }
}
