package org.gridspace.grid;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.gridspace.grid.state.ElementCounters;
import org.gridspace.grid.state.FailureCauses;
import org.gridspace.grid.state.TaskCounters;
import org.gridspace.grid.terminal.StatusLine;
import org.gridspace.grid.upload.UploadMonitor;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/** Reports how many tasks and elements of a job have finished, if the job's options ask for that. Thread-safe. */
final class JobProgress {
    private static final System.Logger LOG = System.getLogger(JobProgress.class.getName());

    private final String name;
    private final ProgressOptions options;

    private final Supplier<TaskCounters.Counts> counts;
    private final Set<LongSupplier> upcoming = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isStarted = new AtomicBoolean();
    private final AtomicBoolean isReporting = new AtomicBoolean();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final @Nullable ProgressReporter reporter;
    private volatile @Nullable ScheduledFuture<?> ticks;

    JobProgress(
            String name,
            ProgressOptions options,
            StatusLine line,
            Supplier<TaskCounters.Counts> counts,
            UploadMonitor uploads) {
        this.name = name;
        this.options = options;
        this.reporter = options.isWanted() ? new ProgressReporter(options, line, uploads) : null;
        this.counts = counts;
    }

    /**
     * Starts reporting, unless it has been started. Called before the first task is sent or reused.
     *
     * @param threads runs the listeners, which may block
     */
    void start(ScheduledExecutorService timer, Executor threads) {
        if (reporter == null || isStarted.getAndSet(true)) {
            return;
        }
        reporter.measureRateFrom(0, System.nanoTime());
        Runnable tick = () -> {
            if (isReporting.compareAndSet(false, true)) {
                threads.execute(() -> {
                    report();
                    isReporting.set(false);
                });
            }
        };
        long period = ProgressReporter.PERIOD_NANOS;
        ticks = timer.scheduleWithFixedDelay(tick, period, period, TimeUnit.NANOSECONDS);
    }

    /**
     * Adds tasks that have not been submitted yet to the total.
     *
     * @param tasks returns their current number: negative while it is unknown, and 0 once no more will be submitted
     */
    void expect(LongSupplier tasks) {
        if (options.isWanted()) {
            upcoming.add(tasks);
        }
    }

    /** Records results that have come from the cache. */
    void onReused(long count) {
        if (reporter != null) {
            reporter.onReused(count);
        }
    }

    /** Records the worker that has returned a result. */
    void recordWorker(ResultEntry result) {
        if (reporter != null && result.worker != null) {
            reporter.recordWorker(result.worker, FailureCauses.machineOf(result));
        }
    }

    @SuppressWarnings("checkstyle:IllegalCatch") // the program's listeners may throw anything
    private synchronized void report() {
        ProgressReporter started = reporter;
        if (started == null || ticks == null) {
            return;
        }
        upcoming.removeIf(tasks -> tasks.getAsLong() == 0);
        TaskCounters.Counts now = counts.get();
        ElementCounters.Counts all = now.elements();
        long done = all == null ? (long) now.returned() + now.failed() + now.cancelled() : all.done();
        long total = all == null ? now.submitted() : all.isTotalKnown() ? all.total() : -1;
        for (LongSupplier tasks : upcoming) {
            long more = tasks.getAsLong();
            total = more < 0 || total < 0 ? -1 : total + more;
        }
        try {
            started.report(done, total);
        } catch (RuntimeException | AssertionError e) {
            if (hasWarned.compareAndSet(false, true)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "A progress listener of job " + name + " failed; the job continues",
                        e);
            }
        }
    }

    /** Makes the last report, when all tasks have finished. Blocks while the listeners run. */
    void end() {
        ProgressReporter started = reporter;
        ScheduledFuture<?> running = ticks;
        if (running != null) {
            running.cancel(false);
        }
        if (started != null) {
            upcoming.clear();
            report();
            started.close();
        }
    }
}
