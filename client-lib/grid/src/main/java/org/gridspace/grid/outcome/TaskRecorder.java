package org.gridspace.grid.outcome;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.code.PackedTask;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridException;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.cache.CachedCheckpoints;
import org.gridspace.grid.cache.JobCache;
import org.gridspace.grid.connection.CheckpointCopies;
import org.gridspace.grid.dispatch.ResultVote;
import org.gridspace.grid.state.CacheMiss;
import org.gridspace.grid.state.ResultCopy;
import org.gridspace.grid.state.SubmittedTask;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.upload.CapturedValueStore;
import org.gridspace.job.ResultEntry;
import org.jspecify.annotations.Nullable;

/** Writes the outcome of one task to the disk before the program sees it: a value to the cache, and a failure for a replay. Thread-safe. */
public final class TaskRecorder {
    private static final int THREADS = 4;
    private static final long IDLE_SECONDS = 5;

    /** Copies and hashes files, so that the threads that deliver results do not wait for them. */
    private static final ThreadPoolExecutor DISK = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            IDLE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            DaemonThreads.named("gridspace-recorder"));

    static {
        DISK.allowCoreThreadTimeOut(true);
    }

    private final @Nullable JobCache cache;
    private final @Nullable CacheMiss miss;
    private final @Nullable FailureSaver failures;
    private final PackedTask packed;
    private final CapturedValueStore captured;

    @GuardedBy("this")
    private final Map<ResultEntry, ResultCopy> copies = new IdentityHashMap<>(1);

    @GuardedBy("this")
    private boolean isOver;

    private volatile @Nullable CachedCheckpoints checkpoints;

    public TaskRecorder(
            @Nullable JobCache cache,
            @Nullable CacheMiss miss,
            @Nullable FailureSaver failures,
            PackedTask packed,
            CapturedValueStore captured) {
        this.cache = cache;
        this.miss = miss;
        this.failures = failures;
        this.packed = packed;
        this.captured = captured;
    }

    /** Gives the space the task's checkpoints from the cache, and has its later ones stored. Call this before the task is sent. */
    public void resume(SubmittedTask task, CheckpointCopies copies) {
        if (cache != null && miss != null) {
            CachedCheckpoints cached = cache.checkpointsOf(miss, task.number(), DISK);
            checkpoints = cached;
            copies.resume(task, cached.load(), cached::save);
        }
    }

    /** Has a result copied while it is read into a future, because it may turn out to be the task's outcome. */
    synchronized void beforeReading(ResultEntry result, TaskFuture<?> into) {
        if (cache != null && !isOver) {
            ResultCopy copy = cache.newCopy();
            copies.put(result, copy);
            into.setCopy(copy);
        }
    }

    private synchronized @Nullable ResultCopy copyOf(ResultEntry result) {
        return copies.get(result);
    }

    /** Records the accepted outcome, and then runs an action, possibly on another thread. */
    void onOutcome(SubmittedTask task, ResultVote vote, Runnable then) {
        ResultCopy copy = vote.failure() == null ? copyOf(vote.result()) : null;
        Runnable saving = failures == null || vote.isCancellation()
                ? null
                : failures.saverOf(task, packed, captured, vote.value(), vote.failure(), vote.result());
        boolean isSlow = saving != null || copy != null && miss != null && (copy.isSlow() || miss.isSlow());
        run(isSlow, !vote.isCancellation(), then, () -> {
            if (cache != null && miss != null && copy != null) {
                cache.keep(miss, task.number(), vote, copy);
            }
            if (saving != null) {
                saving.run();
            }
        });
    }

    /** Like {@link #onOutcome}, for a task that has no result. */
    void onFailure(SubmittedTask task, GridException why, Runnable then) {
        Runnable saving = failures == null ? null : failures.saverOf(task, packed, captured, null, why, null);
        run(saving != null, why instanceof TaskFailed, then, saving == null ? () -> {} : saving);
    }

    /** @param isFinal whether the task itself has ended, so that a later run must not continue from its checkpoints */
    private void run(boolean isSlow, boolean isFinal, Runnable then, Runnable writing) {
        CachedCheckpoints obsolete = isFinal ? checkpoints : null;
        Runnable both = () -> {
            try {
                writing.run();
                if (obsolete != null) {
                    obsolete.delete();
                }
            } finally {
                then.run();
            }
        };
        if (isSlow || obsolete != null && obsolete.isSlow()) {
            DISK.execute(both);
        } else {
            both.run();
        }
    }

    /** Deletes the copies that have not been stored. Called when the task has ended. */
    synchronized void end() {
        isOver = true;
        copies.values().forEach(ResultCopy::discard);
        copies.clear();
    }
}
