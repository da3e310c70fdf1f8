package org.gridspace.grid.result;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.chunk.BlobClient;
import org.gridspace.client.chunk.BlobInputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.chunk.ChunkNotFoundException;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridException;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.TaskFuture;
import org.jspecify.annotations.Nullable;

/**
 * Fetches a job's large results from the disks of the space's hosts, and extends their retention time until they have
 * been read. Separate threads read them, so small results do not have to wait while a host is unavailable. Results are
 * read in parallel only while they are small compared with the JVM heap, because a single result may fill the heap.
 * Thread-safe.
 */
final class LargeResultFetcher {
    private static final System.Logger LOG = System.getLogger(LargeResultFetcher.class.getName());
    /** The time for which the hosts keep a result after it was last requested. */
    private static final Duration RETENTION = Duration.ofHours(1);

    private static final long RENEWAL_MINUTES = RETENTION.toMinutes() / 4;
    private static final long IDLE_SECONDS = 5;
    private static final ThreadFactory THREADS = DaemonThreads.named("gridspace-large-results");
    private static final int READERS = 4;

    /** The limit for the total size of the results that are read at once. Objects are larger than their bytes. */
    private static final int MAX_READING_BYTES =
            (int) Math.min(Integer.MAX_VALUE, Runtime.getRuntime().maxMemory() / 16);

    private final Semaphore readingBytes = new Semaphore(MAX_READING_BYTES, true);
    private final ThreadPoolExecutor reading = new ThreadPoolExecutor(
            READERS, READERS, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), THREADS);
    private final ScheduledThreadPoolExecutor renewing = new ScheduledThreadPoolExecutor(1, THREADS);
    private volatile BlobClient blobClient;
    private volatile @Nullable GridException lost;

    /** Marks the failure to transfer a result, as opposed to the failure to deserialize it. */
    static final class TransferException extends IOException {
        private static final long serialVersionUID = 1L;

        TransferException(IOException cause) {
            super(cause.getMessage(), cause);
        }
    }

    /**
     * Creates the fetcher for one job.
     *
     * @param blobClient gives access to the stored chunks
     */
    LargeResultFetcher(BlobClient blobClient) {
        this.blobClient = blobClient;
        reading.allowCoreThreadTimeOut(true);
        renewing.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
        renewing.allowCoreThreadTimeOut(true);
        renewing.setRemoveOnCancelPolicy(true);
    }

    /** Queues a result for reading and renews it until it has been read. */
    void enqueue(BlobReference what, Runnable readAction) {
        ScheduledFuture<?> renewal =
                renewing.scheduleWithFixedDelay(() -> renew(what), 0, RENEWAL_MINUTES, TimeUnit.MINUTES);
        enqueue(what.length(), () -> {
            try {
                readAction.run();
            } finally {
                renewal.cancel(false);
            }
        });
    }

    /** Queues the reading of a result that has the given length in bytes. */
    void enqueue(long length, Runnable readAction) {
        int bytes = (int) Math.min(length, MAX_READING_BYTES);
        reading.execute(() -> {
            readingBytes.acquireUninterruptibly(bytes);
            try {
                readAction.run();
            } finally {
                readingBytes.release(bytes);
            }
        });
    }

    private void renew(BlobReference what) {
        try {
            blobClient.renew(what);
        } catch (IOException e) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "Cannot extend the time for which the space's hosts keep a large task result",
                    e); // the reader detects a lost result
        }
    }

    /**
     * Opens a result for the given future. The stream waits while the hosts are unreachable, because there is no other
     * copy and the task would have to run again.
     */
    BlobInputStream open(BlobReference what, TaskFuture<?> future) {
        BlobClient source = blobClient;
        return source.read(what, troubledNanos -> {
            if (troubledNanos == 0) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "Waiting for the result of task {0} ({1} bytes): the" + " hosts of the space are unreachable",
                        String.valueOf(future.task()),
                        String.valueOf(what.length()));
            }
            return lost == null && blobClient == source && !future.isDone() && troubledNanos < RETENTION.toNanos();
        });
    }

    /** Returns the exception for a task that has run but whose result cannot be fetched. */
    TaskFailed failure(BlobReference what, IOException problem) {
        GridException reason = lost;
        String result = "the task's result of " + what.length() + " bytes ";
        return problem instanceof ChunkNotFoundException
                ? new TaskFailed(
                        result + "is gone; the space's hosts keep large results for one hour: " + problem.getMessage(),
                        new TransferException(problem))
                : new TaskFailed(
                        result + "cannot be fetched: " + (reason == null ? problem : reason).getMessage(),
                        new TransferException(problem));
    }

    /** Deletes a result that is no longer needed; see {@link BlobClient#dropResult}. */
    void drop(BlobReference what, @Nullable String worker, boolean isTrusted) {
        try {
            blobClient.dropResult(what, idOf(worker), isTrusted);
        } catch (IOException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot delete a large result; it will expire", e);
        }
    }

    private static UUID idOf(@Nullable String worker) {
        try {
            return UUID.fromString(String.valueOf(worker));
        } catch (IllegalArgumentException e) {
            return new UUID(0, 0); // which no member has
        }
    }

    /** Returns whether the hosts are known to lack a part of a result. An outage is left to the reader. */
    boolean isIncomplete(BlobReference what) {
        BlobClient once = blobClient.retrying(troubledNanos -> false);
        try {
            if (!once.renew(what)) { // which asks only one host
                try (BlobInputStream in = once.read(what)) {
                    in.transferTo(OutputStream.nullOutputStream());
                }
            }
            return false;
        } catch (IOException e) {
            return e instanceof ChunkNotFoundException;
        }
    }

    /** Switches to the hosts of another space. */
    void moveTo(BlobClient successor) {
        blobClient = successor;
    }

    /** Records that the space is lost. From now on, reads fail instead of waiting for an unreachable host. */
    void abort(GridException why) {
        lost = why;
    }
}
