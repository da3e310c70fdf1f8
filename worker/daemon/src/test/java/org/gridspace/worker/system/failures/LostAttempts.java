package org.gridspace.worker.system.failures;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.gridspace.task.GridCallable;
import org.gridspace.task.GridFunction;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobSpace;
import org.gridspace.task.Subtask;
import org.gridspace.task.sync.GridAtomicLong;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.task.sync.GridQueue;
import org.gridspace.task.sync.GridReadWriteLock;

/** Tasks whose first attempt stops at a known point, until the test kills its worker. */
public final class LostAttempts {
    private LostAttempts() {}

    /** Shows that a first attempt has reached its point. Entries are no shared state, so they leave no mark. */
    public static final class Reached extends JobBound {
        private static final long serialVersionUID = 1L;
    }

    private static void stopOnce() throws InterruptedException {
        JobSpace job = JobSpace.current();
        if (job.read(new Reached(), Duration.ZERO).isEmpty()) {
            job.write(new Reached(), Duration.ofMinutes(5));
            new CountDownLatch(1).await();
        }
    }

    static GridCallable<Long> adds(GridAtomicLong total) {
        return () -> {
            try {
                total.incrementAndGet();
            } catch (RuntimeException e) {
                return -1L;
            }
            stopOnce();
            return total.get();
        };
    }

    static GridCallable<Long> addsToSharedValueAndCatches() {
        return () -> {
            long sum = -1;
            try {
                sum = JobSpace.current().shared("sum", 0L).update(n -> n + 1);
            } catch (RuntimeException e) {
                return sum;
            }
            stopOnce();
            return sum;
        };
    }

    static GridCallable<Long> locksReadsAndWaits(GridReadWriteLock lock, GridAtomicLong total, GridQueue<Long> queue) {
        return () -> {
            lock.writeLock().lock();
            try {
                queue.poll(1, TimeUnit.MILLISECONDS);
                long read = total.get();
                stopOnce();
                return read;
            } finally {
                lock.writeLock().unlock();
            }
        };
    }

    static GridCallable<Long> addsWithCheckpoints(GridAtomicLong total) {
        return () -> {
            JobSpace job = JobSpace.current();
            for (int step = job.<Integer>restore().orElse(0); step < 6; step++) {
                if (step == 3) {
                    stopOnce();
                }
                total.incrementAndGet();
                job.checkpoint(step + 1);
            }
            return total.get();
        };
    }

    static GridCallable<Long> addsInASubtask(GridAtomicLong total) {
        return () -> {
            Subtask<Long> added = JobSpace.current().submit(total::incrementAndGet);
            long sum = added.get();
            stopOnce();
            return sum;
        };
    }

    static GridCallable<Integer> meets(GridCyclicBarrier barrier, boolean stops) {
        return () -> {
            barrier.await();
            if (stops) {
                stopOnce();
            }
            return barrier.await();
        };
    }

    static GridFunction<Integer, Long> addsAndExitsAt(GridAtomicLong total, int fatal) {
        return element -> {
            long sum = total.incrementAndGet();
            JobSpace.current().checkpoint(element);
            if (element == fatal) {
                Runtime.getRuntime().halt(3);
            }
            return sum;
        };
    }
}
