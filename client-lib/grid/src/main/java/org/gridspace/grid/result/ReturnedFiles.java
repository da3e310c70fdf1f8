package org.gridspace.grid.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.gridspace.client.chunk.BlobInputStream;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.failure.TaskFailed;
import org.gridspace.grid.state.TaskFuture;
import org.gridspace.grid.state.TaskWindow;
import org.gridspace.grid.upload.JobInputStore;
import org.gridspace.grid.upload.SentFiles;
import org.gridspace.task.file.FileContent;
import org.gridspace.task.file.FileSpool;
import org.gridspace.task.file.LocalFile;
import org.jspecify.annotations.Nullable;

/**
 * Downloads the files in a job's results to the program's disk. The hosts keep the latest files of trusted workers for as
 * long as the program holds them, so that passing one to another task uploads nothing. Thread-safe.
 */
public final class ReturnedFiles {
    /** The least space that a file takes on a disk. */
    private static final long MIN_FILE_BYTES = 4_096;

    private final LargeResultFetcher fetcher;
    private final long maxUntrustedBytes;

    @GuardedBy("this")
    private final Map<Runnable, Long> kept = new LinkedHashMap<>();

    @GuardedBy("this")
    private long keptBytes;

    @GuardedBy("this")
    private boolean isClosed;

    private volatile @Nullable SentFiles sent;
    private volatile boolean isInProcess;

    ReturnedFiles(LargeResultFetcher fetcher, long maxUntrustedBytes) {
        this.fetcher = fetcher;
        this.maxUntrustedBytes = maxUntrustedBytes;
    }

    /** Makes the job's inputs known, which need no download if a task returns them. */
    public void setInputs(JobInputStore inputs) {
        sent = inputs.files();
        isInProcess = inputs.isInProcess();
    }

    /**
     * Gives each file of a result its place on this machine. Blocks.
     *
     * @return the files' share of the disk budget, as the same share of the memory that a mapping's results may take
     * @throws TaskFailed if a file is refused or cannot be fetched
     */
    long fetch(List<FileContent> files, @Nullable String worker, boolean isTrusted, TaskFuture<?> future) {
        Map<FileContent, BlobReference> missing = new LinkedHashMap<>();
        double bytes = 0;
        for (FileContent file : files) {
            String name = String.valueOf(file.blob());
            LocalFile known = sent == null ? null : sent.sentAs(file);
            BlobReference blob = BlobReference.parse(name);
            if (known == null && isInProcess) {
                known = LocalFile.sharedAs(name);
                if (known != null && file.sentFrom() == null) {
                    known.unshare();
                    bytes += known.size();
                }
            }
            if (known != null) {
                file.placeAt(known);
            } else if (blob == null
                    || file.size() < 0
                    || (file.kind() == FileContent.FOLDER
                            ? file.size() > blob.length()
                            : file.size() != blob.length())) {
                throw new TaskFailed("the task has returned a file without its content");
            } else {
                missing.put(file, blob);
                bytes += Math.max(MIN_FILE_BYTES, blob.length());
            }
        }
        try {
            FileSpool spool = FileSpool.get();
            if (!missing.isEmpty()) {
                requireRoom(bytes, isTrusted, spool);
            }
            long unpacked = 0;
            for (Map.Entry<FileContent, BlobReference> each :
                    Map.copyOf(missing).entrySet()) {
                each.getKey().placeAt(download(each.getValue(), worker, isTrusted, future, spool));
                missing.remove(each.getKey());
                unpacked += isTrusted ? 0 : requireUnpackable(each.getKey(), (long) bytes + unpacked);
            }
            return shareOf(bytes, spool);
        } catch (IOException e) {
            throw new TaskFailed(
                    "cannot write the task's files to the temporary directory: " + e
                            + "; free some disk space, or set java.io.tmpdir to another directory",
                    e);
        } finally {
            missing.values().forEach(blob -> fetcher.drop(blob, worker, isTrusted));
        }
    }

    /** Returns the space that the entries of a folder take beyond its archive, if that is still within the limit. */
    private long requireUnpackable(FileContent file, long usedBytes) throws IOException {
        long bytes = file.kind() == FileContent.FOLDER
                ? MIN_FILE_BYTES * Objects.requireNonNull(file.local()).countArchived()
                : 0;
        if (usedBytes + bytes > maxUntrustedBytes) {
            file.release();
            throw ResultReader.tooLarge(usedBytes + bytes, maxUntrustedBytes).toFailure();
        }
        return bytes;
    }

    public static long shareOf(double bytes, FileSpool spool) {
        return (long) (bytes / spool.budget() * TaskWindow.MAX_MAPPING_BYTES);
    }

    private void requireRoom(double bytes, boolean isTrusted, FileSpool spool) throws IOException {
        if (!isTrusted && bytes > maxUntrustedBytes) {
            throw ResultReader.tooLarge((long) bytes, maxUntrustedBytes).toFailure();
        } else if (bytes > spool.freeBytes()) {
            throw new IOException("they have " + (long) bytes + " bytes, and " + spool.freeBytes() + " are free");
        }
    }

    private LocalFile download(
            BlobReference blob, @Nullable String worker, boolean isTrusted, TaskFuture<?> future, FileSpool spool)
            throws IOException {
        Runnable drop = () -> fetcher.drop(blob, worker, isTrusted);
        try (BlobInputStream in = fetcher.open(blob, future)) {
            try {
                LocalFile file = spool.write(in::transferTo, onDeleted(drop));
                if (isTrusted) {
                    keep(drop, blob.length(), spool.budget());
                } else {
                    drop.run();
                } // it counts against its lender's limit
                return file;
            } catch (IOException e) {
                IOException problem = in.problem();
                if (problem != null) {
                    throw fetcher.failure(blob, problem);
                }
                throw e;
            }
        }
    }

    private Runnable onDeleted(Runnable drop) {
        return () -> end(drop);
    }

    private synchronized void keep(Runnable drop, long bytes, long budget) {
        kept.put(drop, bytes);
        keptBytes += bytes;
        while (!kept.isEmpty() && (isClosed || keptBytes > budget)) {
            end(kept.keySet().iterator().next());
        }
    }

    private synchronized void end(Runnable drop) {
        Long bytes = kept.remove(drop);
        if (bytes != null) {
            keptBytes -= bytes;
            fetcher.enqueue(0, drop);
        }
    }

    /** Deletes the files on the hosts in the background. The program keeps its copies. */
    public synchronized void close() {
        isClosed = true;
        List.copyOf(kept.keySet()).forEach(this::end);
    }
}
