package org.gridspace.worker;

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
import org.gridspace.worker.SharedTasks.Count;
import org.gridspace.worker.SharedTasks.Note;

/** Tasks that lock, share values and have subtasks. By itself, so that no test library travels with it. */
public final class DividedTasks {
    private static final Duration LONG = Duration.ofMinutes(1);

    private DividedTasks() {}

    /** Adds one to an entry in two steps that only the lock keeps together. */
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

    /** What the lock does within one task: its token, a second hold, another thread, and without it. */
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

    /** Holds a lock until it is told to go on. */
    static GridCallable<String> holdLock(String name) {
        return () -> {
            JobSpace space = JobSpace.current();
            space.lock(name).lock();
            space.write(Note.of(null, "locked", name), LONG);
            return space.take(Note.of(null, "go on", null), LONG).orElseThrow().text;
        };
    }

    /** Holds a lock, and dies. */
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

    /** Adds to a shared value, and to one of a class of the job's. */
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

    /** A value of a class of the job's. */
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

    /** Waits until some other worker runs the subtask, or else runs it itself; answers what it threw. */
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

    /** Its subtask takes all memory of whoever runs it. */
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

    /** The first attempt has a subtask that hangs elsewhere, and hangs, too; the second one has another that doesn't. */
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

    /** Submits more than the space takes, waits for none but the last; answers that and what is refused. */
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
