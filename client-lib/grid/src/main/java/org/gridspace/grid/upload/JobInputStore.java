package org.gridspace.grid.upload;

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
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import org.gridspace.client.RequestRefused;
import org.gridspace.client.SpaceClient;
import org.gridspace.client.chunk.BlobReference;
import org.gridspace.client.chunk.ChunkRejectedException;
import org.gridspace.code.BlobStore;
import org.gridspace.code.CountedBlob;
import org.gridspace.common.Texts;
import org.gridspace.failure.DeathCertificate;
import org.gridspace.failure.GridException;
import org.gridspace.failure.GridUnavailable;
import org.gridspace.failure.PolicyDenied;
import org.gridspace.failure.RequestDenied;
import org.gridspace.graph.DifferenceWarnings;
import org.gridspace.job.InputEntry;
import org.jspecify.annotations.Nullable;

/**
 * Uploads a job's input files, class path entries and large captured values to the disks of the space's hosts. Data is
 * uploaded before the tasks that need it, and {@link RetainedBlobs} keeps it there until the job finishes. Thread-safe.
 */
public final class JobInputStore implements AutoCloseable {
    private final UUID job;
    /** Whether tasks run in this process and therefore need no copy of its files. */
    private final boolean inProcess;

    private final RetainedBlobs blobs;
    private final SentFiles files = new SentFiles(this);
    private final @Nullable FullDiskWait fullDisk;

    /**
     * Creates the store for one job. See {@link RetainedBlobs} for the other parameters.
     *
     * @param fullDisk null if uploads fail at once when a host's disk is full
     */
    public JobInputStore(
            UUID job,
            SpaceClient client,
            ScheduledExecutorService timer,
            @Nullable Consumer<Throwable> onOutage,
            @Nullable FullDiskWait fullDisk) {
        this.fullDisk = fullDisk;
        this.job = job;
        this.inProcess = client.isNear();
        this.blobs = new RetainedBlobs(job, client, timer, onOutage);
    }

    public SentFiles files() {
        return files;
    }

    public boolean isInProcess() {
        return inProcess;
    }

    public RetainedBlobs blobs() {
        return blobs;
    }

    /**
     * Uploads files and folders to the space's hosts and returns the entries through which workers find them.
     * What is left out of a folder is reported as a warning.
     *
     * @param areWorkersTrusted whether only trusted workers run the job's tasks
     *
     * @throws RequestDenied if the hosts have no capacity for them
     * @throws GridUnavailable if the space cannot be reached, and the upload cannot wait for it
     * @throws IllegalArgumentException if a file cannot be read
     */
    public List<InputEntry> store(Map<String, Path> inputs, PrivateFolders privateFolders, boolean areWorkersTrusted) {
        List<InputEntry> entries = new ArrayList<>();
        inputs.forEach((name, path) -> {
            if (inProcess) {
                entries.add(new InputEntry(name, false, 0, path.toAbsolutePath().toString()));
                return;
            }
            boolean isFolder = Files.isDirectory(path);
            String what = "input " + name + " (" + path + ")";
            ContentWriter content = new InputFile(path);
            if (isFolder) {
                try {
                    var folder = new InputFolder(path, privateFolders, areWorkersTrusted);
                    folder.omissions(name).ifPresent(DifferenceWarnings::report);
                    content = folder;
                } catch (IOException e) {
                    throw new IllegalArgumentException(
                            what + " cannot be read: " + e + "; check the path and its permissions", e);
                }
            }
            entries.add(entry(name, isFolder, storeRetained(what, content, content)));
        });
        return entries;
    }

    UUID job() {
        return job;
    }

    /** Writes the content to be stored. */
    @FunctionalInterface
    public interface ContentWriter {
        void to(OutputStream out) throws IOException;

        /** Returns the approximate size of the content in bytes, or -1 if it is unknown. */
        default long length() {
            return -1;
        }

        /** Returns whether this is a file that some tasks hold. It is not copied, and its loss fails only those tasks. */
        default boolean isOfTasks() {
            return false;
        }
    }

    private record InputFile(Path path) implements ContentWriter {
        @Override
        public void to(OutputStream out) throws IOException {
            Files.copy(path, out);
        }

        @Override
        public long length() {
            return path.toFile().length();
        }
    }

    RetainedBlobs.Blob store(String what, ContentWriter writing, @Nullable ContentWriter files) {
        try {
            return upload(() -> blobs.store(what, writing, files));
        } catch (ProtocolException | ChunkRejectedException e) {
            throw rejected(what, e);
        } catch (FileSystemException e) {
            throw new IllegalArgumentException(
                    what + " cannot be read: " + e + "; check the path and its permissions", e);
        } catch (IOException e) {
            throw new GridUnavailable(
                    what + " cannot be uploaded to the space: " + e.getMessage() + "; run `gridspace doctor`", e);
        }
    }

    @FunctionalInterface
    private interface Upload<T> {
        T run() throws IOException;
    }

    /** Repeats an upload that was rejected because a host's disk was full. */
    private <T> T upload(Upload<T> upload) throws IOException {
        long startNanos = System.nanoTime();
        for (int rejections = 1; ; rejections++) {
            try {
                return upload.run();
            } catch (ChunkRejectedException e) {
                String reason = Texts.cleaned(String.valueOf(e.getMessage()), DeathCertificate.MAX_LINE);
                if (fullDisk == null
                        || RequestRefused.denialOf(e) != null
                        || !fullDisk.await(blobs::isDiskFull, reason, rejections, startNanos)) {
                    throw e;
                }
            }
        }
    }

    private static GridException rejected(String what, IOException rejection) {
        PolicyDenied denial = RequestRefused.denialOf(rejection);
        return denial != null ? denial : new RequestDenied(what + ": " + rejection.getMessage(), rejection);
    }

    /** Uploads content like an input. See {@link RetainedBlobs#store} for the parameters. */
    BlobReference storeRetained(String what, ContentWriter writing, @Nullable ContentWriter files) {
        return store(what, writing, files).reference();
    }

    /** Stores a value that a task has captured. */
    public CountedBlob storeCaptured(BlobStore.Content content) {
        if (inProcess) {
            return storeInTemporaryFile(content);
        }
        RetainedBlobs.Blob stored = store("the data captured by the task", content::writeTo, null);
        return new CountedBlob(stored.reference().toString(), stored.reference().length(), () -> blobs.release(stored));
    }

    private static CountedBlob storeInTemporaryFile(BlobStore.Content content) {
        try {
            Path file = Files.createTempFile("gridspace-captured-", "");
            file.toFile().deleteOnExit();
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                content.writeTo(out);
            }
            return new CountedBlob(
                    file.toString(), Files.size(file), () -> file.toFile().delete());
        } catch (IOException e) {
            throw new GridUnavailable(
                    "cannot write the task's captured values to a temporary file: " + e.getMessage()
                            + "; free some disk space, or set java.io.tmpdir to another directory",
                    e);
        }
    }

    private static InputEntry entry(String name, boolean isFolder, BlobReference stored) {
        return new InputEntry(name, isFolder, stored.length(), stored.root().toString());
    }

    /** See {@link RetainedBlobs#suspend}. */
    public void suspend() {
        blobs.suspend();
    }

    /**
     * See {@link RetainedBlobs#restore}.
     *
     * @throws RequestDenied if the hosts have no capacity for the data
     */
    public void restore(SpaceClient client, boolean mayHaveLostAll) throws IOException {
        try {
            upload(() -> {
                blobs.restore(client, mayHaveLostAll);
                return true;
            });
        } catch (ProtocolException | ChunkRejectedException e) {
            throw rejected("the data of the job cannot be uploaded again", e);
        }
    }

    @Override
    public void close() {
        blobs.close();
    }
}
