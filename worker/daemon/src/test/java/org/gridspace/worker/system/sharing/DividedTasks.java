package org.gridspace.worker.system.sharing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobLock;
import org.gridspace.task.JobSpace;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.Subtask;
import org.gridspace.task.sync.GridCyclicBarrier;
import org.gridspace.worker.system.SharedTasks.Count;
import org.gridspace.worker.system.SharedTasks.Note;

/**
 * Tasks that use locks, shared values and subtasks. They are in a separate class so that no test library is shipped
 * with them.
 */
public final class DividedTasks {
    private static final Duration LONG = Duration.ofMinutes(1);

    private DividedTasks() {}

    /** Increments an entry in two steps that only the lock makes atomic. */
    static GridCallable<Long> countUnderLock() {
        return () -> {
            JobSpace space = JobSpace.current();
            Lock lock = space.lock("count");
            lock.lock();
            try {
                Count count = space.take(new Count(), Duration.ZERO).orElseGet(Count::new);
                count.value = count.value == null ? 1 : count.value + 1;
                Thread.yield();
                space.write(count, LONG);
                return count.value;
            } finally {
                lock.unlock();
            }
        };
    }

    /** Exercises a lock within one task: its fencing token, reentrancy, another thread, and use without holding it. */
    static GridCallable<ArrayList<String>> lockByEveryWay() {
        return () -> {
            JobLock lock = JobSpace.current().lock("alone");
            var said = new ArrayList<String>();
            lock.lock();
            long first = lock.token();
            said.add("again " + lock.tryLock(1, TimeUnit.SECONDS));
            Thread other = new Thread(() -> said.add("other thread " + lock.tryLock()));
            other.start();
            other.join();
            lock.unlock();
            lock.unlock();
            lock.lockInterruptibly();
            said.add("token grows " + (lock.token() > first));
            lock.unlock();
            try {
                lock.unlock();
            } catch (IllegalMonitorStateException e) {
                said.add("not held");
            }
            return said;
        };
    }

    /** Holds a lock until a "go on" note is written. */
    static GridCallable<String> holdLock(String name) {
        return () -> {
            JobSpace space = JobSpace.current();
            space.lock(name).lock();
            space.write(Note.of(null, "locked", name), LONG);
            return space.take(Note.of(null, "go on", null), LONG).orElseThrow().text;
        };
    }

    /** Acquires a lock and then runs out of memory. */
    static GridCallable<String> dieLocking(String name) {
        return () -> {
            JobSpace.current().lock(name).lock();
            List<long[]> heap = new ArrayList<>();
            while (true) {
                heap.add(new long[1 << 18]);
            }
        };
    }

    static GridCallable<Boolean> tryLock(String name, long millis) {
        return () -> JobSpace.current().lock(name).tryLock(millis, TimeUnit.MILLISECONDS);
    }

    /** Updates two shared values, one of a JDK class and one of a class from the job's code. */
    static GridCallable<UUID> share(int times) {
        return () -> {
            JobSpace space = JobSpace.current();
            for (int i = 0; i < times; i++) {
                space.shared("hits", 0L).update(hits -> hits + 1);
            }
            space.shared("best", new Best("nobody", 0))
                    .update(best -> best.points < times ? new Best("me", times) : best);
            return space.jobId();
        };
    }

    static GridCallable<String> shared() {
        return () -> {
            JobSpace space = JobSpace.current();
            Best best = space.shared("best", new Best("nobody", 0)).get();
            return space.shared("hits", 0L).get() + " " + best.name + " " + best.points + " "
                    + space.shared("untouched", "as it was").get();
        };
    }

    /** A shared value whose class is part of the job's code. */
    public static final class Best implements java.io.Serializable {
        private static final long serialVersionUID = 1L;
        private final String name;
        private final int points;

        Best(String name, int points) {
            this.name = name;
            this.points = points;
        }
    }

    static GridCallable<Long> fib(int n, int alone) {
        return () -> {
            if (n <= alone) {
                return plain(n);
            }
            Subtask<Long> one = JobSpace.current().submit(fib(n - 1, alone));
            Subtask<Long> two = JobSpace.current().submit(fib(n - 2, alone));
            return one.get() + two.get();
        };
    }

    /** Submits subtasks that wait for each other, and returns the sum of their arrival indexes. */
    static GridCallable<Integer> meeting(int parties) {
        return () -> {
            var barrier = new GridCyclicBarrier(parties);
            List<Subtask<Integer>> all = new ArrayList<>();
            for (int i = 0; i < parties; i++) {
                all.add(JobSpace.current().submit(() -> barrier.await()));
            }
            int sum = 0;
            for (Subtask<Integer> party : all) {
                sum += party.get();
            }
            return sum;
        };
    }

    static long plain(int n) {
        return n < 2 ? n : plain(n - 1) + plain(n - 2);
    }

    static GridCallable<int[]> sorted(int[] values, int alone) {
        return () -> {
            if (values.length <= alone) {
                Arrays.sort(values);
                return values;
            }
            int half = values.length / 2;
            Subtask<int[]> left = JobSpace.current().submit(sorted(Arrays.copyOf(values, half), alone));
            int[] right = sorted(Arrays.copyOfRange(values, half, values.length), alone)
                    .call();
            return merged(left.get(), right);
        };
    }

    private static int[] merged(int[] a, int[] b) {
        int[] all = new int[a.length + b.length];
        int i = 0;
        int j = 0;
        for (int k = 0; k < all.length; k++) {
            all[k] = j == b.length || i < a.length && a[i] <= b[j] ? a[i++] : b[j++];
        }
        return all;
    }

    /**
     * Submits a subtask that fails, and returns its exception as text. If {@code elsewhere} is set, waits until another
     * worker runs the subtask; otherwise the task may run it itself.
     */
    static GridCallable<String> failing(boolean elsewhere) {
        return () -> {
            Subtask<Integer> subtask = JobSpace.current().submit(() -> {
                JobSpace.current().write(Note.of(null, "begun", ""), LONG);
                throw new IllegalStateException("on purpose");
            });
            if (elsewhere) {
                JobSpace.current().take(Note.of(null, "begun", null), LONG).orElseThrow();
            }
            try {
                return "returned " + subtask.get();
            } catch (ExecutionException e) {
                return String.valueOf(e.getCause());
            }
        };
    }

    /** Submits a subtask that exhausts the memory of the process that runs it. */
    static GridCallable<String> dying() {
        return () -> {
            Subtask<Integer> subtask = JobSpace.current().submit(() -> {
                JobSpace.current().write(Note.of(null, "begun", ""), LONG);
                return holdLock("never").call().length()
                        + dieLocking("dying").call().length();
            });
            JobSpace.current().take(Note.of(null, "begun", null), LONG).orElseThrow();
            JobSpace.current().write(Note.of(null, "go on", "die"), LONG);
            try {
                return "returned " + subtask.get();
            } catch (ExecutionException e) {
                return String.valueOf(e.getCause());
            }
        };
    }

    /**
     * On the first attempt, hangs together with a subtask on another worker. On the second, submits a subtask that
     * finishes.
     */
    static GridCallable<Long> orphaning() {
        return () -> {
            JobSpace space = JobSpace.current();
            boolean again = space.<String>restore().isPresent();
            space.checkpoint("begun");
            Subtask<Long> subtask = space.submit(() -> {
                JobSpace.current().shared("begun", 0L).update(n -> n + 1);
                if (!again) {
                    JobSpace.current().write(Note.of(null, "orphan", "begun"), LONG);
                    TimeUnit.MINUTES.sleep(10);
                }
                return JobSpace.current().shared("done", 0L).update(n -> n + 1);
            });
            if (!again) {
                space.write(Note.of(null, "parent", "has submitted"), LONG);
                TimeUnit.MINUTES.sleep(10);
            }
            return subtask.get();
        };
    }

    /**
     * Submits more subtasks than the space would accept, and waits only for the last. Returns that result and the outcome of
     * one further write.
     */
    static GridCallable<String> flood(int count) {
        return () -> {
            Subtask<Integer> last = null;
            for (int i = 0; i < count; i++) {
                int number = i;
                last = JobSpace.current().submit(() -> number);
            }
            try {
                JobSpace.current().write(Note.of(null, "one", "more"), LONG);
                return last.get() + " written";
            } catch (JobSpaceException e) {
                return last.get() + " " + e.reason();
            }
        };
    }
}
