package org.gridspace.grid;

import java.util.concurrent.atomic.AtomicInteger;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/** Counts what has become of a job's tasks; those that return cost nothing here. Thread-safe. */
final class JobTally {
    private static final String RETURNED = ResultEntry.Kind.RETURNED.toString();
    private static final String STORED = ResultEntry.Kind.STORED.toString();
    private static final String CANCELLED = ResultEntry.Kind.CANCELLED.toString();

    private final AtomicInteger submitted = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicInteger cancelled = new AtomicInteger();

    /**
     * The figures of a moment.
     *
     * @param submitted all tasks
     * @param returned how many have returned
     * @param failed how many have failed
     * @param cancelled how many were cancelled or taken back
     */
    record Figures(int submitted, int returned, int failed, int cancelled) {}

    void submitted() {
        submitted.incrementAndGet();
    }

    void failed() {
        failed.incrementAndGet();
    }

    void cancelled() {
        cancelled.incrementAndGet();
    }

    static boolean hasReturned(@Nullable String kind) {
        return RETURNED.equals(kind) || STORED.equals(kind);
    }

    /** A result has come. */
    void came(@Nullable String kind) {
        if (!hasReturned(kind)) {
            (CANCELLED.equals(kind) ? cancelled : failed).incrementAndGet();
        }
    }

    /** The figures, while so many tasks haven't ended. */
    Figures figures(int unfinished) {
        int others = failed.get() + cancelled.get();
        int all = submitted.get();
        return new Figures(all, Math.max(0, all - unfinished - others), failed.get(), cancelled.get());
    }
}
