package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridSemaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests semaphores, latches, barriers and atomic values that two processes share, including when one process is killed.
 */
class SynchronizersTest {
    private final EngineSpace space = new EngineSpace(SynchronizersTest.class.getClassLoader());
    private final EngineSpace.Process one = space.process();
    private final EngineSpace.Process other = space.process();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void end() {
        threads.shutdownNow();
        space.close();
    }

    private static GridSemaphore semaphore(EngineSpace.Process process, int permits) {
        return new GridSemaphore((Cell) process.heap().resolver().root(1, () -> GridSemaphore.make(permits)));
    }

    private static GridCountDownLatch latch(EngineSpace.Process process, int count) {
        return new GridCountDownLatch((Cell) process.heap().resolver().root(2, () -> GridCountDownLatch.make(count)));
    }

    private static GridCyclicBarrier barrier(EngineSpace.Process process, int parties, Runnable action) {
        Cell cell = (Cell) process.heap().resolver().root(3, () -> GridCyclicBarrier.make(parties));
        return new GridCyclicBarrier(cell, action);
    }

    private <T> Future<T> later(Callable<T> call) {
        return threads.submit(call);
    }

    private Future<Boolean> acquire(GridSemaphore semaphore, int permits) {
        return later(() -> {
            semaphore.acquire(permits);
            return true;
        });
    }

    @Test
    void semaphore_ofTwoProcesses_hasItsPermitsOnce() {
        GridSemaphore mine = semaphore(one, 3);
        GridSemaphore its = semaphore(other, 3);

        assertThat(mine.tryAcquire(2)).isTrue();

        assertThat(its.availablePermits()).isEqualTo(1);
        assertThat(its.tryAcquire(2)).isFalse();
        assertThat(its.tryAcquire()).isTrue();
    }

    @Test
    void root_askedForByAnInterruptedThread_isThereAllTheSame() throws Exception {
        semaphore(one, 1);
        Future<Boolean> made = later(() -> {
            Thread.currentThread().interrupt();
            boolean acquired = true;
            for (int i = 0; i < 20; i++) {
                acquired &= semaphore(space.process(), 1).availablePermits() == 1;
            }
            return acquired && Thread.interrupted();
        });

        for (int i = 0; i < 100; i++) {
            semaphore(other, 1);
        }

        assertThat(made.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void acquire_ofTakenPermits_waitsForTheirRelease() throws Exception {
        GridSemaphore mine = semaphore(one, 1);
        GridSemaphore its = semaphore(other, 1);
        mine.acquire();
        Future<Boolean> waiting = acquire(its, 1);
        await().until(mine::hasQueuedThreads);

        mine.release();

        assertThat(waiting.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(mine.availablePermits()).isZero();
    }

    @Test
    void acquire_byManyProcesses_isFirstComeFirstServed() throws Exception {
        GridSemaphore mine = semaphore(one, 2);
        mine.acquire(2);
        Future<Boolean> first = acquire(semaphore(other, 2), 2);
        await().until(() -> mine.getQueueLength() == 1);
        Future<Boolean> second = acquire(semaphore(space.process(), 2), 1);
        await().until(() -> mine.getQueueLength() == 2);

        mine.release();
        assertThat(mine.tryAcquire(1, 20, TimeUnit.MILLISECONDS)).isFalse();
        assertThat(second).isNotDone();
        mine.release();

        assertThat(first.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(second).isNotDone();
    }

    @Test
    void acquire_afterItsHolderWasKilled_goesOn() throws Exception {
        semaphore(one, 1).acquire();
        Future<Boolean> waiting = acquire(semaphore(other, 1), 1);
        await().until(semaphore(other, 1)::hasQueuedThreads);

        one.kill();

        assertThat(waiting.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void acquire_behindOneWhoWasKilled_goesOn() throws Exception {
        GridSemaphore mine = semaphore(one, 1);
        mine.acquire();
        EngineSpace.Process third = space.process();
        acquire(semaphore(third, 1), 1);
        await().until(mine::hasQueuedThreads);
        Future<Boolean> waiting = acquire(semaphore(other, 1), 1);
        await().until(() -> mine.getQueueLength() == 2);

        third.kill();
        mine.release();

        assertThat(waiting.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void release_byAProcessWithoutPermits_makesNewOnes() {
        GridSemaphore mine = semaphore(one, 0);

        mine.release(2);

        assertThat(semaphore(other, 0).drainPermits()).isEqualTo(2);
    }

    @Test
    void acquire_interrupted_leavesItsPlaceToOthers() throws Exception {
        GridSemaphore mine = semaphore(one, 1);
        mine.acquire();
        var failure = new ArrayList<Exception>();
        var impatient = new Thread(() -> {
            try {
                mine.acquire();
            } catch (InterruptedException e) {
                failure.add(e);
            }
        });
        impatient.start();
        await().until(mine::hasQueuedThreads);
        Future<Boolean> waiting = acquire(semaphore(other, 1), 1);
        await().until(() -> mine.getQueueLength() == 2);

        impatient.interrupt();
        impatient.join();
        mine.release();

        assertThat(failure).hasSize(1);
        assertThat(waiting.get(20, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    @Timeout(4)
    void release_ofTwoPermits_wakesTwoThreadsWhateverInterruptsThem() throws Exception {
        GridSemaphore mine = semaphore(one, 0);
        List<Thread> waiting = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            var thread = new Thread(() -> {
                Thread.currentThread().interrupt();
                mine.acquireUninterruptibly();
            });
            thread.start();
            waiting.add(thread);
            int length = i + 1;
            await().until(() -> mine.getQueueLength() == length);
        }
        waiting.get(1).interrupt();

        mine.release(2);

        for (Thread thread : waiting) {
            thread.join();
        }
        assertThat(mine.availablePermits()).isZero();
    }

    @Test
    void latch_countedDownByAProcessThatIsKilled_opensAllTheSame() throws Exception {
        GridCountDownLatch its = latch(other, 2);
        Future<Boolean> waiting = later(() -> its.await(20, TimeUnit.SECONDS));
        latch(one, 2).countDown();
        one.kill();
        assertThat(its.getCount()).isEqualTo(1);
        assertThat(its.await(1, TimeUnit.MILLISECONDS)).isFalse();

        its.countDown();

        assertThat(waiting.get(20, TimeUnit.SECONDS)).isTrue();
        assertThat(its.await(0, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void barrier_ofTwoProcesses_opensForAllAgainAndAgain() throws Exception {
        var actions = new AtomicInteger();
        GridCyclicBarrier mine = barrier(one, 3, actions::incrementAndGet);
        GridCyclicBarrier its = barrier(other, 3, actions::incrementAndGet);
        List<Future<Integer>> places = new ArrayList<>();
        for (GridCyclicBarrier barrier : List.of(mine, mine, its)) {
            places.add(later(() -> {
                int sum = 0;
                for (int i = 0; i < 20; i++) {
                    sum += barrier.await();
                }
                return sum;
            }));
        }

        int sum = 0;
        for (Future<Integer> place : places) {
            sum += place.get(30, TimeUnit.SECONDS);
        }

        assertThat(sum).isEqualTo(20 * (0 + 1 + 2));
        assertThat(actions).hasValue(20);
        assertThat(mine.getNumberWaiting()).isZero();
    }

    @Test
    void barrier_reachedWhileItsActionRuns_countsForTheNextRound() throws Exception {
        var acting = new CountDownLatch(1);
        var goOn = new CountDownLatch(1);
        GridCyclicBarrier mine = barrier(one, 2, () -> {
            acting.countDown();
            await().until(() -> goOn.getCount() == 0);
        });
        List<Future<Integer>> first = List.of(later(mine::await), later(mine::await));
        acting.await();
        Future<Integer> late = later(barrier(other, 2, null)::await);
        goOn.countDown();
        for (Future<Integer> place : first) {
            place.get(20, TimeUnit.SECONDS);
        }
        await().until(() -> mine.getNumberWaiting() == 1);

        assertThat(mine.await(20, TimeUnit.SECONDS)).isZero();
        assertThat(late.get(20, TimeUnit.SECONDS)).isEqualTo(1);
    }

    @Test
    void barrier_whoseWaiterWasKilled_isBrokenUntilReset() throws Exception {
        GridCyclicBarrier its = barrier(other, 3, null);
        later(() -> barrier(one, 3, null).await());
        Future<Integer> waiting = later(its::await);
        await().until(() -> its.getNumberWaiting() == 2);

        one.kill();

        assertThatThrownBy(() -> waiting.get(20, TimeUnit.SECONDS)).hasCauseInstanceOf(BrokenBarrierException.class);
        assertThat(its.isBroken()).isTrue();
        its.reset();
        assertThat(its.isBroken()).isFalse();
    }

    @Test
    void barrier_whoseWaiterIsOutOfTime_isBrokenForOthers() throws Exception {
        Future<Integer> waiting = later(barrier(other, 3, null)::await);
        GridCyclicBarrier mine = barrier(one, 3, null);
        await().until(() -> mine.getNumberWaiting() == 1);

        assertThatThrownBy(() -> mine.await(1, TimeUnit.MILLISECONDS)).isInstanceOf(TimeoutException.class);

        assertThatThrownBy(() -> waiting.get(20, TimeUnit.SECONDS))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(BrokenBarrierException.class);
    }

    @Test
    void barrier_whoseActionThrows_isBroken() throws Exception {
        Future<Integer> waiting = later(barrier(other, 2, null)::await);
        GridCyclicBarrier mine = barrier(one, 2, () -> {
            throw new IllegalStateException("no");
        });
        await().until(() -> mine.getNumberWaiting() == 1);

        assertThatThrownBy(mine::await).hasMessage("no");

        assertThatThrownBy(() -> waiting.get(20, TimeUnit.SECONDS)).hasCauseInstanceOf(BrokenBarrierException.class);
    }

    @Test
    void barrier_resetWhileOthersWait_breaksThatRoundOnly() throws Exception {
        GridCyclicBarrier mine = barrier(one, 2, null);
        Future<Integer> waiting = later(barrier(other, 2, null)::await);
        await().until(() -> mine.getNumberWaiting() == 1);

        mine.reset();

        assertThatThrownBy(() -> waiting.get(20, TimeUnit.SECONDS)).hasCauseInstanceOf(BrokenBarrierException.class);
        assertThat(mine.isBroken()).isFalse();
    }

    @Test
    void atomicLong_countedByTwoProcesses_missesNone() throws Exception {
        var begin = new CountDownLatch(1);
        List<Future<Boolean>> counting = new ArrayList<>();
        for (EngineSpace.Process process : List.of(one, other, one)) {
            var number = new GridAtomicLong((Cell) process.heap().resolver().root(4, Cell::new));
            counting.add(later(() -> {
                begin.await();
                for (int i = 0; i < 100; i++) {
                    number.incrementAndGet();
                }
                return true;
            }));
        }
        begin.countDown();
        for (Future<Boolean> part : counting) {
            part.get(30, TimeUnit.SECONDS);
        }

        var number = new GridAtomicLong((Cell) other.heap().resolver().root(4, Cell::new));
        assertThat(number.get()).isEqualTo(300);
        assertThat(number.compareAndSet(299, 1)).isFalse();
        assertThat(number.compareAndSet(300, 1)).isTrue();
        assertThat(number).hasToString("1");
    }

    @Test
    void atomicReference_setByOneProcess_isComparedByEqualsInAnother() {
        var mine = GridAtomicReference.<Object>in((Cell) one.heap().resolver().root(5, Cell::new));
        var its = GridAtomicReference.<Object>in((Cell) other.heap().resolver().root(5, Cell::new));
        mine.set(List.of("a", 1));

        assertThat(its.compareAndSet(List.of("b"), "c")).isFalse();
        assertThat(its.compareAndSet(List.of("a", 1), new int[] {3})).isTrue();

        assertThat(mine.get()).isEqualTo(new int[] {3});
    }
}
