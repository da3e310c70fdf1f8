package org.gridspace.grid;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ProtocolException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.piece.BlobOutputStream;
import org.gridspace.client.piece.BlobReference;
import org.gridspace.client.piece.ChunkRejectedException;
import org.gridspace.client.piece.FolderArchiver;
import org.gridspace.client.piece.Pieces;
import org.gridspace.code.BlobStore;
import org.gridspace.code.CountedBlob;
import org.gridspace.common.DaemonThreads;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.job.InputEntry;
import org.jspecify.annotations.Nullable;

/**
 * Uploads a job's input files, class path entries and large captured values to the disks of the space's hosts. Data is
 * uploaded before the tasks that need it and is renewed until the job finishes. Thread-safe.
 */
final class JobInputStore implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(JobInputStore.class.getName());
    /** Interval between renewals. The hosts keep stored data for one hour. */
    private static final long RENEWAL_MINUTES = 15;

    private static final long IDLE_SECONDS = 5;

    private final UUID job;
    /** Whether tasks run in this process and therefore need no copy of its files. */
    private final boolean inProcess;

    private final Pieces pieces;
    private final ScheduledExecutorService timer;
    /** The reference count of each stored value. */
    private final Map<BlobReference, Integer> referenceCounts = new ConcurrentHashMap<>();

    private final ThreadPoolExecutor background = new ThreadPoolExecutor(
            1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), DaemonThreads.named("gridspace-inputs"));
    private @Nullable ScheduledFuture<?> renewalTask; // guarded by this

    /**
     * Creates the store for one job.
     *
     * @param timer schedules renewals; this class never blocks it
     */
    JobInputStore(UUID job, SpaceClient client, ScheduledExecutorService timer) {
        this.job = job;
        this.inProcess = client.isNear();
        this.pieces = client.pieces();
        this.timer = timer;
        background.allowCoreThreadTimeOut(true);
    }

    /**
     * Uploads files and folders to the space's hosts and returns the entries through which workers find them.
     *
     * @throws RequestDenied if the hosts have no capacity for them, or run a release that does not support inputs
     * @throws GridUnavailable if the space cannot be reached
     * @throws IllegalArgumentException if a file cannot be read
     */
    List<InputEntry> store(Map<String, Path> inputs) {
        List<InputEntry> entries = new ArrayList<>();
        inputs.forEach((name, path) -> {
            if (inProcess) {
                InputEntry here = InputEntry.template(job, name);
                here.root = path.toAbsolutePath().toString();
                entries.add(here);
                return;
            }
            boolean isFolder = Files.isDirectory(path);
            BlobReference stored = store("input " + name + " (" + path + ")", out -> {
                if (isFolder) {
                    FolderArchiver.write(path, out);
                } else {
                    Files.copy(path, out);
                }
            });
            retain(stored);
            entries.add(entry(name, isFolder, stored));
        });
        return entries;
    }

    UUID job() {
        return job;
    }

    /** Writes the content to be stored. */
    @FunctionalInterface
    interface ContentWriter {
        void to(OutputStream out) throws IOException;
    }

    private BlobReference store(String what, ContentWriter writing) {
        try (BlobOutputStream out = pieces.store()) {
            var buffered = new BufferedOutputStream(out, 1 << 16);
            writing.to(buffered);
            buffered.flush();
            return out.finish();
        } catch (ProtocolException | ChunkRejectedException e) {
            PolicyDenied denial = RequestRefused.denialOf(e);
            if (denial != null) {
                throw denial;
            }
            throw new RequestDenied(what + ": " + e.getMessage(), e);
        } catch (FileSystemException e) {
            throw new IllegalArgumentException(what + " cannot be read: " + e, e);
        } catch (IOException e) {
            throw new GridUnavailable(what + " cannot be uploaded to the space: " + e.getMessage(), e);
        }
    }

    /**
     * Uploads content like {@link #store(Map)}.
     *
     * @param what describes the content in error messages
     */
    BlobReference storeRetained(String what, ContentWriter writing) {
        BlobReference stored = store(what, writing);
        retain(stored);
        return stored;
    }

    /**
     * Stores a value that a task has captured. Returns null if the space's hosts run a release that does not support
     * large values.
     */
    @Nullable
    CountedBlob storeCaptured(BlobStore.Content content) {
        if (inProcess) {
            return storeInTemporaryFile(content);
        }
        BlobReference stored = store(content);
        return stored == null ? null : new CountedBlob(stored.toString(), () -> discard(stored));
    }

    private static CountedBlob storeInTemporaryFile(BlobStore.Content content) {
        try {
            Path file = Files.createTempFile("gridspace-captured-", "");
            file.toFile().deleteOnExit();
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                content.writeTo(out);
            }
            return new CountedBlob(file.toString(), () -> file.toFile().delete());
        } catch (IOException e) {
            throw new GridUnavailable(
                    "cannot write the task's captured values to a temporary file: " + e.getMessage(), e);
        }
    }

    private @Nullable BlobReference store(BlobStore.Content content) {
        try {
            BlobReference stored = store("the data captured by the task", content::writeTo);
            retain(stored);
            return stored;
        } catch (RequestDenied e) {
            if (e.getCause() instanceof ProtocolException) {
                return null;
            }
            throw e;
        }
    }

    private void discard(BlobReference stored) {
        referenceCounts.computeIfPresent(stored, (key, count) -> count == 1 ? null : count - 1);
        background.execute(() -> {
            try {
                pieces.drop(stored);
            } catch (IOException e) {
                LOG.log(
                        System.Logger.Level.DEBUG,
                        "Cannot delete a job's uploaded data from the space; it will expire by itself",
                        e);
            }
        });
    }

    private InputEntry entry(String name, boolean isFolder, BlobReference stored) {
        InputEntry entry = InputEntry.template(job, name);
        entry.folder = isFolder;
        entry.length = stored.length();
        entry.root = stored.root().toString();
        return entry;
    }

    /** Renews stored data until the job has finished. */
    synchronized void retain(BlobReference stored) {
        referenceCounts.merge(stored, 1, Integer::sum);
        if (renewalTask == null) {
            renewalTask = timer.scheduleWithFixedDelay(
                    () -> background.execute(this::renew), RENEWAL_MINUTES, RENEWAL_MINUTES, TimeUnit.MINUTES);
        }
    }

    private void renew() {
        for (BlobReference each : referenceCounts.keySet()) {
            try {
                if (!pieces.renew(each)) {
                    LOG.log(System.Logger.Level.WARNING, "The hosts of the space have lost an input of job {0}", job);
                }
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "Cannot renew an input of job {0}: {1}", job, e.toString());
            }
        }
    }

    /**
     * Stops renewing when the job has finished. The data stays on the hosts for an hour, so a later job with the same
     * data can reuse it.
     */
    @Override
    public synchronized void close() {
        if (renewalTask != null) {
            renewalTask.cancel(false);
        }
        referenceCounts.clear();
    }
}
