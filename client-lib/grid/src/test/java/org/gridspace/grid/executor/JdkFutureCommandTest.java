package org.gridspace.grid.executor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the handling of the commands that JDK classes pass to an executor. */
class JdkFutureCommandTest {
    private final List<Runnable> commands = new ArrayList<>();

    @Test
    void isOfCompletionService_itsCommand_isKnown() {
        new ExecutorCompletionService<Integer>(commands::add).submit((Callable<Integer>) () -> 1);
        CompletableFuture.runAsync(() -> {}, commands::add);

        assertThat(commands.stream().map(JdkFutureCommand::isOfCompletionService))
                .containsExactly(true, false);
        assertThat(commands.stream().map(JdkFutureCommand::isOfFuture)).containsExactly(true, true);
        assertThat(JdkFutureCommand.isOfFuture(() -> {})).isFalse();
    }

    /** Runs all queued commands as an executor does that runs its tasks remotely. */
    private int runAll() {
        int elsewhere = 0;
        while (!commands.isEmpty()) {
            Runnable next = commands.remove(0);
            JdkFutureCommand command = Objects.requireNonNull(JdkFutureCommand.of(next));
            var task = new FutureTask<@Nullable Object>(command.task()::call);
            task.run();
            elsewhere++;
            command.injectOutcome(task);
            next.run();
        }
        return elsewhere;
    }

    @Test
    void of_stages_runsTheirFunctionsElsewhereAndCompletesThemHere() throws Exception {
        CompletableFuture<Integer> sum =
                CompletableFuture.supplyAsync(() -> 40, commands::add).thenApplyAsync(n -> n + 2, commands::add);

        assertThat(runAll()).isEqualTo(2);
        assertThat(sum.get()).isEqualTo(42);
    }

    @Test
    void of_stageThatFails_givesItsException() {
        CompletableFuture<Integer> failing = CompletableFuture.supplyAsync(
                () -> {
                    throw new UncheckedIOException(new IOException("as ordered"));
                },
                commands::add);

        runAll();
        assertThatThrownBy(failing::get).hasRootCauseMessage("as ordered");
    }

    @Test
    void of_futureTask_runsItElsewhereAndCompletesItHere() throws Exception {
        var task = new FutureTask<>(() -> 9);
        commands.add(task);
        assertThat(runAll()).isEqualTo(1);
        assertThat(task.get()).isEqualTo(9);
    }
}
