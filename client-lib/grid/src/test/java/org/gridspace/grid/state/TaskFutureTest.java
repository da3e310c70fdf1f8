package org.gridspace.grid.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class TaskFutureTest {
    @SuppressWarnings("NullAway") // these tests never use the space
    private static void submitted(TaskFuture<?> future, TaskFuture.CancelListener listener) {
        future.submitted(7, null, listener);
    }

    @Test
    void succeed_thenFail_keepsTheFirst() throws Exception {
        var future = new TaskFuture<>(() -> "local", Runnable::run);

        future.succeed("remote");
        future.fail(new IllegalStateException());

        assertThat(future.get()).isEqualTo("remote");
    }

    @Test
    void fail_always_becomesTheCause() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        var cause = new CancellationException("the task's own");

        future.fail(cause);

        assertThatThrownBy(future::get).isInstanceOf(ExecutionException.class).hasCause(cause);
    }

    @Test
    void succeed_withAFixedValue_givesThat() throws Exception {
        var future = new TaskFuture<>(() -> {}, "fixed", getClass(), Runnable::run);

        future.succeed("ignored");

        assertThat(future.get()).isEqualTo("fixed");
    }

    @Test
    void output_beyondTheLimit_endsWithOneLineThatSaysSo() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);

        future.printed("first\n");
        future.printed("x".repeat(1 << 20) + "\n");
        future.printed("last\n");

        assertThat(future.output()).hasSize(3).startsWith("first");
        assertThat(future.output().get(2)).contains("not kept", "1 MiB");
    }

    @Test
    void cancel_twice_tellsItsListenerOnce() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        List<Boolean> heard = new ArrayList<>();
        submitted(future, heard::add);

        assertThat(future.cancel(true)).isTrue();
        assertThat(future.cancel(false)).isFalse();

        assertThat(heard).containsExactly(true);
        assertThat(future.isCancelled()).isTrue();
    }

    @Test
    void onDone_beforeAndAfterTheEnd_isCalled() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        List<String> heard = new ArrayList<>();
        future.onDone(done -> heard.add("before"));

        future.succeed("x");
        future.onDone(done -> heard.add("after"));

        assertThat(heard).containsExactly("before", "after");
    }

    @Test
    void run_ofATaskThatCameBack_runsItHere() throws Exception {
        var future = new TaskFuture<>(() -> "local", Runnable::run);

        future.run();

        assertThat(future.get()).isEqualTo("local");
    }

    @Test
    void stage_whatIsAttachedBeforeAndAfterTheEnd_getsTheResult() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        List<String> heard = new ArrayList<>();
        future.thenAccept(value -> heard.add("before " + value));

        future.succeed("remote");
        future.thenAccept(value -> heard.add("after " + value));

        assertThat(heard).containsExactly("before remote", "after remote");
        assertThat(future.join()).isEqualTo("remote");
    }

    @Test
    void stage_failure_isTheTasksOwnException() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        var cause = new IllegalStateException("remote");
        List<Throwable> heard = new ArrayList<>();
        future.whenComplete((value, failure) -> heard.add(failure));

        future.fail(cause);

        assertThat(heard).containsExactly(cause);
        assertThatThrownBy(future.toCompletableFuture()::get)
                .isInstanceOf(ExecutionException.class)
                .hasCause(cause);
        assertThatThrownBy(future::join).isInstanceOf(CompletionException.class).hasCause(cause);
    }

    @Test
    void stage_taskThatThrewACancellation_failedAndWasNotCancelled() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        var cause = new CancellationException("the task's own");

        future.fail(cause);

        assertThat(future.toCompletableFuture().isCancelled()).isFalse();
        assertThatThrownBy(future.toCompletableFuture()::get)
                .isInstanceOf(ExecutionException.class)
                .hasCause(cause);
    }

    @Test
    void stage_cancelled_cancelsTheTask() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        List<Boolean> heard = new ArrayList<>();
        submitted(future, heard::add);

        assertThat(future.toCompletableFuture().cancel(true)).isTrue();

        assertThat(heard).containsExactly(true);
        assertThat(future.isCancelled()).isTrue();
    }

    @Test
    void stage_ofACancelledTask_isCancelled() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        var stage = future.toCompletableFuture();

        future.cancel(false);

        assertThat(stage.isCancelled()).isTrue();
    }

    /** The pool compensates for every thread that blocks in a callback, however many there are. */
    @Test
    void get_inACallbackForAnotherTask_keepsNobodyFromItsOwn() throws Exception {
        var callbacks = new ForkJoinPool(1);
        try {
            var last = new TaskFuture<>(() -> "local", callbacks);
            List<CompletableFuture<String>> waiting = new ArrayList<>();
            for (int i = 0; i < 20; i++) {
                var future = new TaskFuture<>(() -> "local", callbacks);
                waiting.add(future.thenApply(value -> last.join()).toCompletableFuture());
                future.succeed("x");
            }
            last.thenAccept(value -> {});
            callbacks.submit(() -> last.succeed("last")).get();

            for (CompletableFuture<String> each : waiting) {
                assertThat(each.get()).isEqualTo("last");
            }
        } finally {
            callbacks.shutdownNow();
        }
    }

    @Test
    void get_inTime_throwsWhenTheTimeIsOver() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);

        assertThatThrownBy(() -> future.get(1, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);
    }

    @Test
    void worker_isKnownByTheResult() {
        var future = new TaskFuture<>(() -> "local", Runnable::run);
        submitted(future, interrupt -> {});
        assertThat(future.task()).isEqualTo(7);
        assertThat(future.worker()).isEmpty();

        future.setWorker("w1\u001b[2J");

        assertThat(future.worker())
                .hasValueSatisfying(
                        worker -> assertThat(worker).startsWith("w1").doesNotContain("\u001b"));
    }
}
