package org.gridspace.task.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridAtomicReference;
import org.gridspace.task.sync.GridCountDownLatch;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridMap;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;
import org.gridspace.task.sync.GridSemaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests synchronizers that a process uses before it shares them, and after their heap has ended. */
class UnnamedSynchronizersTest {
    private final EngineSpace space = new EngineSpace(UnnamedSynchronizersTest.class.getClassLoader());
    private final EngineSpace.Process master = space.process();
    private final EngineSpace.Process task = space.process().asTask();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void end() {
        threads.shutdownNow();
        space.close();
    }

    private <T> T captured(T synchronizer) {
        return task.receive(master.send(synchronizer));
    }

    @Test
    void lock_heldBeforeItIsShared_excludesTheTask() {
        var lock = new GridReadWriteLock();
        lock.writeLock().lock();

        GridReadWriteLock its = captured(lock);

        assertThat(its.writeLock().tryLock()).isFalse();
        lock.writeLock().unlock();
        assertThat(its.writeLock().tryLock()).isTrue();
    }

    @Test
    void permits_acquiredBeforeTheyAreShared_stayAcquired() {
        var semaphore = new GridSemaphore(3);
        semaphore.acquireUninterruptibly(2);

        GridSemaphore its = captured(semaphore);

        assertThat(its.availablePermits()).isOne();
        semaphore.release(2);
        assertThat(its.availablePermits()).isEqualTo(3);
    }

    @Test
    void permit_ofATaskThatCreatedTheSemaphore_staysAcquiredAfterItsEnd() {
        var semaphore = new GridSemaphore(3);
        semaphore.acquireUninterruptibly();
        GridSemaphore returned = master.receive(task.send(semaphore));

        task.end();

        assertThat(returned.availablePermits()).isEqualTo(2);
    }

    @Test
    void barrier_withAThreadThatWaitsBeforeItIsShared_tripsWithTheTask() throws Exception {
        var barrier = new GridCyclicBarrier(2);
        Future<Integer> early = threads.submit(() -> barrier.await());
        await().until(() -> barrier.getNumberWaiting() == 1);

        assertThat(captured(barrier).await(20, TimeUnit.SECONDS)).isZero();

        assertThat(early.get(20, TimeUnit.SECONDS)).isOne();
    }

    @Test
    void condition_withAThreadThatWaitsBeforeItIsShared_isSignalledByTheTask() throws Exception {
        var lock = new GridReadWriteLock();
        Condition ready = lock.writeLock().newCondition();
        Future<Boolean> early = threads.submit(() -> {
            lock.writeLock().lock();
            try {
                return ready.await(20, TimeUnit.SECONDS);
            } finally {
                lock.writeLock().unlock();
            }
        });
        await().until(() -> hasWaiters(lock, ready));

        GridReadWriteLock its = captured(lock);
        its.writeLock().lock();
        captured(ready).signal();
        its.writeLock().unlock();

        assertThat(early.get(20, TimeUnit.SECONDS)).isTrue();
    }

    private static boolean hasWaiters(GridReadWriteLock lock, Condition condition) {
        lock.writeLock().lock();
        try {
            return lock.hasWaiters(condition);
        } finally {
            lock.writeLock().unlock();
        }
    }

    @Test
    void values_afterTheHeapHasEnded_areFinalAndUsable() {
        Map<Integer, Integer> squares = IntStream.range(0, 100).boxed().collect(Collectors.toMap(n -> n, n -> n * n));
        var number = new GridAtomicLong(5);
        var reference = new GridAtomicReference<String>(null);
        var latch = new GridCountDownLatch(2);
        var semaphore = new GridSemaphore(2);
        var map = new GridMap<>(Map.of(0, 0));
        var queue = new GridQueue<>(List.of(-1));
        captured(number).addAndGet(2);
        captured(reference).set("done");
        captured(latch).countDown();
        captured(semaphore).acquireUninterruptibly();
        captured(map).putAll(squares);
        captured(queue).addAll(IntStream.range(0, 40).boxed().toList());
        task.end();

        master.heap().end(true);
        master.loseHeap();

        assertThat(number.incrementAndGet()).isEqualTo(8);
        assertThat(reference.get()).isEqualTo("done");
        assertThat(latch.getCount()).isOne();
        assertThat(semaphore.drainPermits()).isOne();
        assertThat(map).isEqualTo(squares);
        assertThat(queue)
                .containsExactlyElementsOf(IntStream.range(-1, 40).boxed().toList());
    }

    @Test
    void constructors_withInvalidArguments_throwAsInTheJdk() {
        List<Runnable> invalid = List.of(
                () -> new GridCyclicBarrier(0).reset(),
                () -> new GridCountDownLatch(-1).countDown(),
                () -> new GridQueue<>(0).clear(),
                () -> new GridMap<>(-1).clear());

        invalid.forEach(each -> assertThatThrownBy(each::run).isInstanceOf(IllegalArgumentException.class));
    }
}
