package org.gridspace.local.system.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import org.gridspace.grid.Grid;
import org.gridspace.grid.GridExecutor;
import org.gridspace.grid.JobOptions;
import org.gridspace.local.LostChangesContract;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests lost changes in sandbox processes, whose tasks also have their own static fields and values of named maps. */
class LostChangesIT extends LostChangesContract {
    private static int calls;
    private static @Nullable String winner;

    @Override
    protected Grid startGrid() {
        return Grid.local(2);
    }

    @Test
    void submit_changesAStaticField_fails() {
        assertLost(pool.submit(() -> ++calls), "the static field `calls` (LostChangesIT.java:");
    }

    @Test
    void submit_assignsAStaticFieldThatWasNull_failsEveryRetry() {
        try (GridExecutor retrying =
                grid.executor("retrying", JobOptions.builder().retries(2).build())) {
            Runnable assign = () -> winner = "a";

            assertLost(retrying.submit(assign), "the static field `winner`");
        }
        assertThat(winner).isNull();
    }

    @Test
    void subtask_changesAStaticFieldOnAnotherWorker_fails() {
        Callable<Integer> parent = () -> {
            Subtask<Integer> subtask = JobSpace.current().submit(() -> {
                announceStart();
                return ++calls;
            });
            awaitStart();
            return subtask.get();
        };

        assertLost(pool.submit(parent), "the static field `calls`");
    }

    @Test
    void submit_valueOfANamedMapModifiedByTheTask_fails() {
        Map<String, AtomicLong> visits = grid.map("visits");

        assertThatThrownBy(pool.submit(() ->
                        visits.computeIfAbsent("home", key -> new AtomicLong()).incrementAndGet())::get)
                .hasMessageContainingAll("This task changes", "AtomicLong", "compute");
    }

    @Test
    void submit_valueOfANamedMapModifiedByTheProgram_isRefused() {
        Map<String, List<Integer>> lists = grid.map("lists");
        lists.put("a", new ArrayList<>());
        Callable<Integer> size = () -> lists.get("a").size();
        assertThat(pool.submit(size).join()).isZero();

        lists.get("a").add(1);

        assertThatThrownBy(() -> pool.submit(size))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("This program changes", "ArrayList");
    }
}
