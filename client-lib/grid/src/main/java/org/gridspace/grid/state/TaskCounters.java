package org.gridspace.grid.state;

import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/**
 * Counts the submitted, failed and cancelled tasks of a job. The number of successful tasks is computed from these
 * counts and the number of unfinished tasks, so a successful task updates no counter when it finishes. Thread-safe.
 */
public final class TaskCounters {
    private static final String RETURNED = ResultEntry.Kind.RETURNED.toString();
    private static final String STORED = ResultEntry.Kind.STORED.toString();

    private final AtomicInteger submitted = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicInteger cancelled = new AtomicInteger();

    /**
     * The task counts at one point in time.
     *
     * @param submitted the number of all tasks
     * @param returned the number of tasks that returned normally
     * @param failed the number of tasks that failed
     * @param cancelled the number of tasks that were cancelled or withdrawn
     * @param elements null if the job has had no mapping
     */
    public record Counts(
            int submitted, int returned, int failed, int cancelled, ElementCounters.@Nullable Counts elements) {
        public int unfinished() {
            return Math.max(0, submitted - returned - failed - cancelled);
        }
    }

    void submitted() {
        submitted.updateAndGet(JobLifecycle::following);
    }

    void retracted() {
        submitted.updateAndGet(count -> Math.max(0, count - 1));
    }

    public void failed() {
        failed.incrementAndGet();
    }

    public void cancelled() {
        cancelled.incrementAndGet();
    }

    public static boolean hasReturned(@Nullable String kind) {
        return RETURNED.equals(kind) || STORED.equals(kind);
    }

    /** Returns the current counts, given the number of unfinished tasks. */
    Counts counts(int unfinished, ElementCounters.@Nullable Counts elements) {
        int others = failed.get() + cancelled.get();
        int all = submitted.get();
        return new Counts(all, Math.max(0, all - unfinished - others), failed.get(), cancelled.get(), elements);
    }
}
