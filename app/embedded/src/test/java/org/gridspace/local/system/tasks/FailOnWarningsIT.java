package org.gridspace.local.system.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.function.Function;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.task.sync.GridSemaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests that a job can turn the warnings of its master and of its sandbox processes into failures. */
class FailOnWarningsIT {
    private static final String OPTION = "failOnWarnings()";

    private static Grid grid;
    private static GridExecutor strict;

    /** A value that causes a warning when the master serializes it. */
    private static final class Doubtful implements Serializable {
        private static final long serialVersionUID = 1L;

        private Object writeReplace() {
            DifferenceWarnings.report("a doubtful value");
            return this;
        }
    }

    @BeforeAll
    static void start() {
        grid = Grid.local(1);
        strict = grid.executor(
                "strict", JobOptions.builder().failOnWarnings().retries(1).build());
    }

    @AfterAll
    static void stop() {
        strict.close();
        grid.close();
    }

    @Test
    void submit_noDifference_succeeds() {
        List<String> words = new ArrayList<>(List.of("a"));

        assertThat(strict.submit(() -> words.size()).join()).isOne();
    }

    @Test
    void submit_warningInTheMaster_refusesOnlyInTheJobWithTheOption() {
        var value = new Doubtful();
        Function<GridExecutor, String> submit =
                pool -> pool.submit(() -> value.getClass().getName()).join();

        try (GridExecutor lenient = grid.executor("lenient")) {
            assertThat(submit.apply(lenient)).endsWith("Doubtful");
        }
        assertThatThrownBy(() -> submit.apply(strict))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll(OPTION, "a doubtful value");
        assertThatThrownBy(() -> strict.broadcast(value)).hasMessageContaining(OPTION);
    }

    @Test
    void submit_warningInTheSandbox_failsTheTask() {
        Lock reading = grid.readWriteLock("kept").readLock();

        assertThatThrownBy(strict.submit(() -> reading.tryLock())::get).hasMessageContainingAll(OPTION, "holds");
    }

    @Test
    void submit_whileTheProgramHoldsAPermitAndALock_worksWithoutWarning() {
        GridSemaphore permits = grid.semaphore("held", 2);
        Lock reading = grid.readWriteLock("held").readLock();
        permits.acquireUninterruptibly();
        reading.lock();

        strict.submit(() -> {
                    reading.lock();
                    permits.acquireUninterruptibly();
                    permits.release(2);
                    reading.unlock();
                })
                .join();

        reading.unlock();
        assertThat(permits.availablePermits()).isEqualTo(2);
    }

    @Test
    void submit_tasksThatReturnOrThrowWithAPermit_useUpAQuota() {
        GridSemaphore quota = grid.semaphore("quota", 3);

        assertThat(strict.submit(() -> quota.tryAcquire()).join()).isTrue();
        assertThatThrownBy(strict.submit(() -> quota.tryAcquire() && Integer.parseInt("x") > 0)::get)
                .hasCauseInstanceOf(NumberFormatException.class); // in both attempts

        assertThat(strict.submit(() -> quota.tryAcquire()).join()).isFalse();
    }
}
