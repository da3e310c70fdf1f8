package org.gridspace.console.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import net.jini.core.entry.Entry;
import org.gridspace.client.Query;
import org.gridspace.client.TypedSpace;
import org.gridspace.job.ControlEntry;
import org.gridspace.job.JobEntry;
import org.gridspace.job.LaterTaskEntry;
import org.gridspace.job.ResultEntry;
import org.gridspace.job.StatusEntry;
import org.gridspace.job.TaskEntry;
import org.gridspace.task.TaskAttempt;
import org.jspecify.annotations.Nullable;

/**
 * Ends a job from elsewhere. Its master is asked first. One that is gone, hangs, or is of the first release hears nothing: then its tasks are ended one by one as if it had cancelled them, and the job's
 * entry is taken away, without which no worker goes on with it. Confined to one thread.
 */
final class JobEnding {
    /** How long words and results wait for whom they concern. */
    private static final Duration LEASE = Duration.ofMinutes(5);
    /** As long as its master would have left it. */
    private static final Duration REPORT_LEASE = Duration.ofHours(1);
    /** Longer than a worker needs to stop a task. */
    private static final Duration STOPPING = Duration.ofSeconds(5);

    private static final int MOST_AT_ONCE = 1_000;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final TypedSpace space;
    private final UUID job;
    /** Tasks whose workers have been told. */
    private final Set<Integer> told = new HashSet<>();

    JobEnding(TypedSpace space, UUID job) {
        this.space = space;
        this.job = job;
    }

    private <T extends Entry> Query<T> its(Class<T> type) {
        return Query.of(type).where("job").is(job);
    }

    /** Asks the master; answers whether the job is over in time. */
    boolean isEndedByItsProgram(Duration patience) throws InterruptedException {
        space.write(ControlEntry.cancelJob(job), LEASE);
        long start = System.nanoTime();
        while (space.readIfExists(its(JobEntry.class), Duration.ZERO).isPresent()) {
            if (System.nanoTime() - start > patience.toNanos()) {
                return false;
            }
            LockSupport.parkNanos(this, PAUSE_NANOS);
        }
        return true;
    }

    /** Ends it without its master. */
    void end() throws InterruptedException {
        int withdrawn = 0;
        long start = System.nanoTime();
        boolean more = true;
        while (more) {
            withdrawn += withdraw();
            stopRunning();
            more = System.nanoTime() - start < STOPPING.toNanos() && isAnyLeft();
        }
        space.take(its(JobEntry.class), Duration.ZERO);
        withdrawn += withdraw();
        report(withdrawn);
    }

    /** Tasks that nobody has end as cancelled, for a master that waits for them. Answers how many there were. */
    private int withdraw() throws InterruptedException {
        int count = 0;
        List<Query<? extends Entry>> tasks = List.of(its(TaskEntry.class), its(LaterTaskEntry.class));
        List<Entry> taken = space.takeAll(tasks, MOST_AT_ONCE, Duration.ZERO);
        while (!taken.isEmpty()) {
            List<Entry> results = new ArrayList<>();
            for (Entry task : taken) {
                Integer number = number(task);
                if (number != null) {
                    results.add(ResultEntry.of(job, number, ResultEntry.Kind.CANCELLED));
                }
            }
            if (!results.isEmpty()) {
                space.writeAll(results, LEASE);
            }
            count += results.size();
            taken = space.takeAll(tasks, MOST_AT_ONCE, Duration.ZERO);
        }
        return count;
    }

    /** Null for a part of a task. */
    private static @Nullable Integer number(Entry task) {
        return task instanceof TaskEntry usual ? usual.number : ((LaterTaskEntry) task).number;
    }

    /** Workers wait for the word once a task has run for a moment, and shorter ones end by themselves. */
    private void stopRunning() {
        try (Stream<TaskAttempt> attempts = space.contents(its(TaskAttempt.class))) {
            List<ControlEntry> words = attempts.filter(attempt -> attempt.task != null)
                    .map(attempt -> attempt.task)
                    .filter(told::add)
                    .map(task -> ControlEntry.cancelTask(job, task))
                    .toList();
            if (!words.isEmpty()) {
                space.writeAll(words, LEASE);
            }
        }
    }

    /** Waits a moment for tasks that workers hold. */
    private boolean isAnyLeft() throws InterruptedException {
        Duration moment = Duration.ofMillis(300);
        return isThere(TaskEntry.class, moment) || isThere(LaterTaskEntry.class, moment);
    }

    private boolean isThere(Class<? extends Entry> type, Duration patience) throws InterruptedException {
        long start = System.nanoTime();
        Optional<?> found = space.readIfExists(its(type), patience);
        return found.isPresent() || System.nanoTime() - start >= patience.toNanos(); // one that is held makes it wait
    }

    /** What its master would have said. */
    private void report(int withdrawn) throws InterruptedException {
        Optional<StatusEntry> last = space.take(its(StatusEntry.class), Duration.ZERO);
        if (last.isPresent()) {
            StatusEntry status = last.get();
            status.cancelled = (status.cancelled == null ? 0 : status.cancelled) + withdrawn;
            status.endMillis = System.currentTimeMillis();
            status.over = true;
            space.write(status, REPORT_LEASE);
        }
    }
}
