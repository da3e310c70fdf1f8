package org.gridspace.worker.job;

import java.util.concurrent.atomic.LongAdder;
import org.gridspace.job.ResultEntry;

/** Counts finished tasks by outcome. Thread-safe. */
public final class TaskOutcomeCounters {
    private final LongAdder done = new LongAdder();
    private final LongAdder failed = new LongAdder();
    private final LongAdder cancelled = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder lost = new LongAdder();

    public void ended(ResultEntry.Kind kind) {
        switch (kind) {
            case RETURNED, STORED -> done.increment();
            case THREW, NOT_LOADABLE, DIED, FAILED, STORAGE_FAILED -> failed.increment();
            case CANCELLED -> cancelled.increment();
            case REFUSED -> refused.increment();
        }
    }

    /** Counts the tasks of a batch. */
    public void returned(int tasks) {
        done.add(tasks);
    }

    public void lost() {
        lost.increment();
    }

    /** The numbers of tasks by outcome. */
    public record Counts(long done, long failed, long cancelled, long refused, long lost) {}

    public Counts counts() {
        return new Counts(done.sum(), failed.sum(), cancelled.sum(), refused.sum(), lost.sum());
    }
}
