package org.gridspace.grid;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.piece.NotThere;
import org.gridspace.client.piece.PieceInput;
import org.gridspace.client.piece.Pieces;
import org.gridspace.client.piece.StoredBytes;
import org.gridspace.failure.GridException;
import org.gridspace.failure.TaskFailed;
import org.jspecify.annotations.Nullable;

/**
 * Results of a job that lie on the disks of the space's hosts, from the arrival of their entries until they have been read. That is done one after the other, as each may fill the heap, and on a thread of its own: a
 * host may be long in coming back, and small results don't wait for that. Thread-safe.
 */
final class LargeResults {
    private static final System.Logger LOG = System.getLogger(LargeResults.class.getName());
    /** The hosts keep them for so long after anybody has asked for them. */
    private static final Duration KEPT = Duration.ofHours(1);

    private static final long RENEWAL_MINUTES = KEPT.toMinutes() / 4;
    private static final long IDLE_SECONDS = 5;

    private final Pieces pieces;
    private final ThreadPoolExecutor reading = new ThreadPoolExecutor(
            1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), LargeResults::thread);
    private final ScheduledThreadPoolExecutor renewing = new ScheduledThreadPoolExecutor(1, LargeResults::thread);
    private volatile @Nullable GridException lost;

    /** @param pieces where they are */
    LargeResults(Pieces pieces) {
        this.pieces = pieces;
        reading.allowCoreThreadTimeOut(true);
        renewing.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        renewing.allowCoreThreadTimeOut(true);
        renewing.setRemoveOnCancelPolicy(true);
    }

    private static Thread thread(Runnable task) {
        var thread = new Thread(task, "gridspace-large-results");
        thread.setDaemon(true);
        return thread;
    }

    /** Reads one when its turn comes; it's kept until then. */
    void await(StoredBytes what, Runnable itsReading) {
        ScheduledFuture<?> renewal =
                renewing.scheduleWithFixedDelay(() -> renew(what), 0, RENEWAL_MINUTES, TimeUnit.MINUTES);
        reading.execute(() -> {
            try {
                itsReading.run();
            } finally {
                renewal.cancel(false);
            }
        });
    }

    private void renew(StoredBytes what) {
        try {
            pieces.renew(what);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "a result isn't renewed", e); // whoever reads it will see
        }
    }

    /** One to be read for a future. While hosts are out of reach it waits for them: there is no other copy, and the task would have to run again. */
    PieceInput open(StoredBytes what, TaskFuture<?> future) {
        return pieces.read(what, troubledNanos -> {
            if (troubledNanos == 0) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the result of task {0}, {1} bytes, waits: the space''s hosts are out of reach",
                        String.valueOf(future.task()),
                        String.valueOf(what.length()));
            }
            return lost == null && !future.isDone() && troubledNanos < KEPT.toNanos();
        });
    }

    /** What a program is told of one that doesn't come: its task has run. */
    TaskFailed failure(StoredBytes what, IOException problem) {
        GridException reason = lost;
        String result = "the task's result of " + what.length() + " bytes ";
        return problem instanceof NotThere
                ? new TaskFailed(
                        result + "is gone; the space's hosts keep large ones for an hour: " + problem.getMessage(),
                        problem)
                : new TaskFailed(
                        result + "can't be fetched: " + (reason == null ? problem : reason).getMessage(), problem);
    }

    /** Nobody needs it any more. */
    void drop(StoredBytes what) {
        try {
            pieces.drop(what);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "it goes by itself", e);
        }
    }

    /** The space is lost, and with it what isn't here when a host fails the next time. */
    void breakOff(GridException why) {
        lost = why;
    }
}
