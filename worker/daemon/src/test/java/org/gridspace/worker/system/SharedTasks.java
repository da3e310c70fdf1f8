package org.gridspace.worker.system;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.gridspace.task.GridCallable;
import org.gridspace.task.JobBound;
import org.gridspace.task.JobSpace;
import org.gridspace.task.JobSpaceException;
import org.gridspace.task.JobTransaction;

/** Tasks that use their {@code JobSpace}. They are in a separate class so that no test library is shipped with them. */
public final class SharedTasks {
    private static final Duration LONG = Duration.ofMinutes(1);

    private SharedTasks() {}

    /** An entry that holds a counter. */
    public static final class Count extends JobBound {
        private static final long serialVersionUID = 1L;
        public Long value;
    }

    /** An entry that holds a text under a key. */
    public static final class Note extends JobBound {
        private static final long serialVersionUID = 1L;
        public String key;
        public String text;

        public static Note of(UUID job, String key, String text) {
            Note note = new Note();
            note.job = job;
            note.key = key;
            note.text = text;
            return note;
        }
    }

    public static GridCallable<UUID> beginCount() {
        return () -> {
            Count count = new Count();
            count.value = 0L;
            JobSpace.current().write(count, LONG);
            return JobSpace.current().jobId();
        };
    }

    public static GridCallable<Integer> countUp(int times) {
        return () -> {
            for (int i = 0; i < times; i++) {
                try (JobTransaction both = JobSpace.current().begin(LONG)) {
                    Count count = both.take(new Count(), LONG).orElseThrow();
                    count.value++;
                    both.write(count, LONG);
                    both.commit();
                }
            }
            return times;
        };
    }

    public static GridCallable<Long> endCount() {
        return () -> JobSpace.current().take(new Count(), LONG).orElseThrow().value;
    }

    public static GridCallable<String> await(String key) {
        return () -> JobSpace.current()
                .take(Note.of(null, key, null), Duration.ofMinutes(10))
                .orElseThrow()
                .text;
    }

    /** Waits until {@code parties} tasks have reached the barrier. */
    public static GridCallable<Integer> barrier(int parties) {
        return () -> {
            JobSpace space = JobSpace.current();
            int come = space.shared("come", 0).update(n -> n + 1);
            if (come == parties) {
                space.write(Note.of(null, "open", "now"), LONG);
            }
            space.read(Note.of(null, "open", null), Duration.ofMinutes(10)).orElseThrow();
            return come;
        };
    }

    /** Waits for an entry while another thread of the task computes, and returns when the entry arrives. */
    public static GridCallable<String> computeAwaiting(String key) {
        return () -> {
            var computing = new Thread(() -> {
                while (!Thread.currentThread().isInterrupted()) {
                    Math.sin(System.nanoTime());
                }
            });
            computing.start();
            try {
                return JobSpace.current()
                        .take(Note.of(null, key, null), Duration.ofMinutes(10))
                        .orElseThrow()
                        .text;
            } finally {
                computing.interrupt();
            }
        };
    }

    public static GridCallable<UUID> say(String key, String text) {
        return () -> {
            JobSpace.current().write(Note.of(null, key, text), LONG);
            return JobSpace.current().jobId();
        };
    }

    public static GridCallable<Integer> work(String note) {
        return () -> {
            JobSpace.current().progress(0.1, "begun");
            JobSpace.current().progress(0.75, note);
            return JobSpace.current().taskNumber();
        };
    }

    /** Saves a checkpoint and runs forever on the first attempt. On the next attempt, returns the checkpoint. */
    public static GridCallable<String> keepAndHang(String state) {
        return () -> {
            JobSpace space = JobSpace.current();
            Optional<String> kept = space.restore();
            if (kept.isPresent()) {
                return kept.get() + " restored";
            }
            space.checkpoint("nothing yet");
            space.checkpoint(state);
            space.write(Note.of(null, "kept", state), LONG);
            TimeUnit.MINUTES.sleep(10);
            return "never";
        };
    }

    private static String attempt(GridCallable<?> call) {
        try {
            return String.valueOf(call.call());
        } catch (JobSpaceException e) {
            return e.reason() + " " + e.happened();
        } catch (Exception e) {
            return e.toString();
        }
    }

    /** Tries every operation on another job's entries. */
    public static GridCallable<ArrayList<String>> meddle(UUID other, String key) {
        return () -> {
            JobSpace space = JobSpace.current();
            Note theirs = Note.of(other, key, null);
            List<GridCallable<?>> attempts = List.of(
                    () -> space.read(theirs, Duration.ZERO),
                    () -> space.take(theirs, Duration.ofMillis(50)),
                    () -> space.readIfExists(theirs, Duration.ZERO),
                    () -> space.takeIfExists(theirs, Duration.ZERO),
                    () -> space.write(Note.of(other, key, "forged"), LONG),
                    () -> {
                        try (JobTransaction in = space.begin(LONG)) {
                            return in.take(theirs, Duration.ZERO);
                        }
                    },
                    () -> {
                        try (JobTransaction in = space.begin(LONG)) {
                            return in.write(Note.of(other, key, "forged"), LONG);
                        }
                    },
                    () -> space.takeIfExists(Note.of(null, key, null), Duration.ZERO));
            ArrayList<String> said = new ArrayList<>();
            for (GridCallable<?> attempt : attempts) {
                said.add(attempt(attempt));
            }
            return said;
        };
    }

    /** Runs out of memory while a transaction is open. */
    public static GridCallable<Object> dieHolding(String key) {
        return () -> {
            JobTransaction open = JobSpace.current().begin(Duration.ofMinutes(10));
            open.take(Note.of(null, key, null), LONG).orElseThrow();
            open.write(Note.of(null, "half done", ""), LONG);
            List<long[]> heap = new ArrayList<>();
            while (true) {
                heap.add(new long[1 << 18]);
            }
        };
    }

    /**
     * Writes the note "flooding", and then sends requests as fast as possible until the note "stop" exists, but at least
     * for the given time. Returns their number.
     */
    public static GridCallable<Integer> flood(long millis) {
        return () -> {
            JobSpace space = JobSpace.current();
            space.write(Note.of(null, "flooding", ""), LONG);
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
            int[] counts = new int[8];
            Thread[] threads = new Thread[counts.length];
            for (int i = 0; i < threads.length; i++) {
                int number = i;
                threads[i] = new Thread(() -> {
                    Note stop = Note.of(null, "stop", null);
                    while (space.readIfExists(stop, Duration.ZERO).isEmpty() || System.nanoTime() - end < 0) {
                        counts[number]++;
                    }
                });
                threads[i].start();
            }
            int all = 0;
            for (int i = 0; i < threads.length; i++) {
                threads[i].join();
                all += counts[i];
            }
            return all;
        };
    }
}
