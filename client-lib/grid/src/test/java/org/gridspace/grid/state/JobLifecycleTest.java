package org.gridspace.grid.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.gridspace.failure.GridUnavailable;
import org.junit.jupiter.api.Test;

class JobLifecycleTest {
    private final AtomicInteger farewells = new AtomicInteger();
    private final JobLifecycle life = new JobLifecycle("job", TaskWindow.fixed(), farewells::incrementAndGet);

    private SubmittedTask submit() {
        return life.admit(new TaskFuture<>((Callable<Integer>) () -> 1, Runnable::run));
    }

    @Test
    void shutdown_whileATaskIsUnfinished_leavesWithItsEnd() {
        SubmittedTask task = submit();
        life.shutdown();
        assertThat(farewells).hasValue(0);
        assertThat(life.finish(task.number())).isSameAs(task);
        assertThat(farewells).as("its result isn't read yet").hasValue(0);
        life.end(task);
        assertThat(farewells).hasValue(1);
        assertThat(life.isTerminated()).isFalse();
        life.ended();
        assertThat(life.isTerminated()).isTrue();
    }

    @Test
    void following_theLargestNumber_isNotNegative() {
        assertThat(JobLifecycle.following(Integer.MAX_VALUE - 1)).isEqualTo(Integer.MAX_VALUE);
        assertThat(JobLifecycle.following(Integer.MAX_VALUE)).isZero();
    }

    @Test
    void retract_always_leavesNoTraceInTheCounts() {
        submit();
        SubmittedTask task = submit();

        life.retract(task);

        assertThat(task.future().isCancelled()).isTrue();
        assertThat(life.counts()).isEqualTo(new TaskCounters.Counts(1, 0, 0, 0, null));
    }

    @Test
    void shutdown_repeated_leavesOnce() {
        life.shutdown();
        life.shutdown();
        assertThat(farewells).hasValue(1);
    }

    @Test
    void admit_afterShutdown_isRejected() {
        life.shutdown();
        assertThatThrownBy(this::submit).isInstanceOf(RejectedExecutionException.class);
        assertThat(life.unfinished()).isEmpty();
    }

    @Test
    void finish_ofASecondResult_isNobodys() {
        SubmittedTask task = submit();
        life.finish(task.number());
        assertThat(life.finish(task.number())).isNull();
    }

    @Test
    void breakOff_failsWhatIsUnfinishedAndWhatComes() {
        SubmittedTask task = submit();
        var why = new GridUnavailable("the space is lost", null);
        life.abort(why);
        assertThatThrownBy(task.future()::get)
                .isInstanceOf(ExecutionException.class)
                .hasCause(why);
        assertThatThrownBy(this::submit).hasCause(why);
    }

    @Test
    void admit_whileVeryManyAreUnfinished_waitsForOneToEnd() throws Exception {
        SubmittedTask first = submit();
        for (int i = 1; i < TaskWindow.MIN_TASKS; i++) {
            submit();
        }
        var further = new FutureTask<>(this::submit);
        var submitter = new Thread(further);
        submitter.start();
        await().until(() -> submitter.getState() == Thread.State.WAITING);

        life.finish(first.number());
        life.end(first);

        assertThat(further.get().number()).isEqualTo(TaskWindow.MIN_TASKS);
    }

    @Test
    void admit_waitingWhenTheJobIsShutDown_isRejected() throws Exception {
        for (int i = 0; i < TaskWindow.MIN_TASKS; i++) {
            submit();
        }
        var further = new FutureTask<>(this::submit);
        var submitter = new Thread(further);
        submitter.start();
        await().until(() -> submitter.getState() == Thread.State.WAITING);

        life.shutdown();

        assertThatThrownBy(further::get).hasCauseInstanceOf(RejectedExecutionException.class);
    }

    @Test
    void admit_inAGridWithManySlots_acceptsSeveralTasksForEachSlot() {
        int slots = 1_000;
        var counts = new AtomicInteger();
        LongSupplier count = () -> {
            counts.incrementAndGet();
            return slots;
        };
        var window = new TaskWindow(count, CompletableFuture::runAsync);
        var large = new JobLifecycle("large", window, () -> {});

        for (int i = 0; i < slots * TaskWindow.TASKS_PER_SLOT; i++) {
            large.admit(new TaskFuture<>((Callable<Integer>) () -> 1, Runnable::run));
        }

        assertThat(large.unfinished()).hasSizeGreaterThan(TaskWindow.MIN_TASKS);
        assertThat(counts).hasValue(1);
    }
}
